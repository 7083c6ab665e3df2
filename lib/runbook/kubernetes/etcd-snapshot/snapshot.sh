#!/bin/bash
# Prints a snapshot of etcd, whose last 32 bytes are its SHA-256. It has every Secret of the cluster, so it never touches this host's disk.
. lib/runbook/kubernetes/etcd-snapshot/member.sh

set -o pipefail
member=$(member_to_ask) || exit 1
# Abort if the member sends no data for a minute.
etcd_curl "$member" maintenance/snapshot '{}' -N --connect-timeout 5 --speed-limit 1 --speed-time 60 |
  sed -n 's/.*"blob":"\([^"]*\)".*/\1/p' | base64 -d
