#!/bin/bash
# `proved` succeeds when etcd has exactly these members, and each votes.
: "${addresses?of the members, separated by spaces}"
: "${member_count?how many they are}"

. lib/runbook/kubernetes/etcd.sh
proved() {
  local members address
  members=$(etcd_members "${addresses%% *}") || { echo 'etcd is not responding'; return 1; }
  for address in $addresses; do
    grep -q " voter started https://$address:2380$" <<< "$members" || { echo "$address is not a started, voting etcd member"; return 1; }
    etcd_votes "$address" || return 1
  done
  [ "$(printf '%s\n' "$members" | wc -l)" = "$member_count" ] || { echo 'etcd has unexpected members. Current members:'; printf '%s\n' "$members"; return 1; }
}
