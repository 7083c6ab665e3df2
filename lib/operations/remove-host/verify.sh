#!/bin/bash
# `proved` checks that the cluster is healthy without the removed host.
: "${node?that left}"
: "${nodes?that stay and answered before, with blanks between}"
: "${address?of the host that left}"
: "${api?ADDRESS:PORT at which the API is asked for}"
. lib/runbook/kubernetes/api-ready.sh
. lib/operations/remove-host/member.sh

proved() {
  local found name member all
  found=$(kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}') || return 1
  if grep -q "^$node=" <<< "$found"; then echo "node $node still exists"; return 1; fi
  read -r -a all <<< "$nodes"
  for name in "${all[@]}"; do grep -qxF -- "$name=True" <<< "$found" || { echo "node $name is not Ready"; return 1; }; done
  if [ -n "$own" ]; then
    member=$(member_of "$address") || { echo "$member"; return 1; }
    [ -z "$member" ] || { echo "etcd still lists member $member"; return 1; }
    etcd_votes "$own" || return 1
  fi
  api_ready "$api" || return 1
}
