#!/bin/bash
# `etcd_runs ADDRESS VERSION`: 0 when the member there runs this version or a newer one.
. lib/runbook/kubernetes/etcd.sh

etcd_version() { etcd_ask "$1" maintenance/status '{}' | grep -o '"version":"[0-9.]*"' | head -n 1 | cut -d'"' -f4; }
etcd_runs() {
  local found
  found=$(etcd_version "$1") || { echo "etcd at $1 is not responding"; return 1; }
  [ "$(printf '%s\n' "$2" "$found" | sort -V | head -n 1)" = "$2" ] || { echo "etcd at $1 runs version $found, expected $2 or later"; return 1; }
}
