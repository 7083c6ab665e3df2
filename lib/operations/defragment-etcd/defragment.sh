#!/bin/bash
# Defragments etcd one member at a time, the leader last, because a member is unresponsive meanwhile. The others must be healthy first. A
# full database is compacted beforehand, because the API server's periodic compaction needs a write.
: "${addresses?of all members, with spaces between; empty where others run etcd}"
. lib/runbook/wait-for.sh
. lib/runbook/kubernetes/etcd.sh
addresses=${addresses:-$(etcd_servers)}

number() { # ADDRESS FIELD: prints a number from the member's status
  etcd_ask "$1" maintenance/status '{}' | grep -o "\"$2\":\"[0-9]*\"" | head -n 1 | cut -d'"' -f4
}
all_vote() {
  local address
  for address in $addresses; do etcd_votes "$address" || return 1; done
}
slowly() { # ADDRESS PATH BODY; a gigabyte takes about ten seconds
  etcd_curl "$@" -m 600 > /dev/null
}
full() { # members that refuse writes because their database is full
  etcd_ask "$asked" maintenance/alarm '{"action":"GET"}' | { grep -oE '"memberID":"[0-9]+", ?"alarm":"NOSPACE"' || true; } | cut -d'"' -f4
}
next_of() { # ADDRESS…: prints the first follower, or the leader if no follower is left
  local address
  for address; do
    if [ "$(number "$address" member_id)" != "$(number "$address" leader)" ]; then echo "$address"; return 0; fi
  done
  echo "$1"
}

asked=${addresses%% *}
wait_for 120 'all etcd members' all_vote
if [ -n "$(full)" ]; then
  echo 'The etcd database is full. Compacting old revisions first'
  slowly "$asked" kv/compaction "{\"revision\":\"$(number "$asked" revision)\",\"physical\":true}" || echo 'Compaction skipped: this revision is probably compacted already'
  echo 'Resources with the most objects:'
  kubectl get --raw /metrics 2> /dev/null | sed -nE 's/^apiserver_(storage|resource)_objects\{.*resource="([^"]*)".*\} ([0-9.e+]+).*/\3 \2/p' | sort -u | sort -gr | head -n 6 || true
fi
read -r -a left <<< "$addresses"
while [ ${#left[@]} -gt 0 ]; do
  wait_for 120 'all etcd members' all_vote
  next=$(next_of "${left[@]}")
  before=$(number "$next" dbSize)
  slowly "$next" maintenance/defragment '{}'
  wait_for 120 "the etcd member at $next" etcd_votes "$next"
  echo "$next: $((before / 1000000)) MB before, $(($(number "$next" dbSize) / 1000000)) MB now"
  rest=()
  for address in "${left[@]}"; do [ "$address" = "$next" ] || rest+=("$address"); done
  left=(${rest[@]+"${rest[@]}"})
done

# etcd rejects writes until the NOSPACE alarm is cleared, even after space is freed.
full | while read -r member; do
  etcd_ask "$asked" maintenance/alarm "{\"action\":\"DEACTIVATE\",\"memberID\":\"$member\",\"alarm\":\"NOSPACE\"}" > /dev/null
  echo "Cleared the NOSPACE alarm of member $member"
done
