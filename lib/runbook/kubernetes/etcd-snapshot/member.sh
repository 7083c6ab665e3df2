#!/bin/bash
# `member_to_ask` prints the address of a voting etcd member, preferably the local one. Without quorum it uses any reachable member, which
# may lack the latest writes.
: "${addresses?of the members, this host first, with spaces between; empty where others run etcd}"
. lib/runbook/kubernetes/etcd.sh
addresses=${addresses:-$(etcd_servers)}

member_to_ask() {
  local address
  for address in $addresses; do
    if etcd_votes "$address" > /dev/null; then echo "$address"; return 0; fi
  done
  for address in $addresses; do
    if etcd_ask "$address" maintenance/status '{}' > /dev/null; then echo "$address"; return 0; fi
  done
  echo "No etcd member is responding; tried: $addresses" >&2
  return 1
}
