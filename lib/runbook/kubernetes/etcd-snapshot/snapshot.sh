#!/bin/bash
# Prints a snapshot of etcd, whose last 32 bytes are its SHA-256. It has every Secret of the cluster, so it never touches this host's disk.
. lib/runbook/kubernetes/etcd-snapshot/member.sh

set -o pipefail
member=$(member_to_ask) || exit 1
# a member that sends nothing for a minute is given up
etcd_curl "$member" maintenance/snapshot '{}' -N --connect-timeout 5 --speed-limit 1 --speed-time 60 |
  sed -n 's/.*"blob":"\([^"]*\)".*/\1/p' | base64 -d
