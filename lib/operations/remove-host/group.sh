#!/bin/bash
# `can_be_spared` checks that a replicated service survives without the node. `has_left` checks that the node runs none of its members.
: "${service?its name}"
: "${namespace?of its pods}"
: "${app?their label}"
: "${node?that leaves}"
: "${others?nodes of the other members}"

members() { # prints NODE=True for each ready member
  kubectl -n "$namespace" get pods -l "app=$app" -o 'jsonpath={range .items[*]} {.spec.nodeName}={.status.conditions[?(@.type=="Ready")].status} {end}'
}
can_be_spared() {
  local all other
  all=$(members) || return 1
  [[ $all == *" $node=True "* ]] || return 0
  for other in $others; do
    [[ $all == *" $other=True "* ]] || { echo "$service on $other is not a ready group member, so removing $node would stop $service"; return 1; }
  done
}
has_left() {
  local all
  all=$(members) || return 3
  [[ $all != *" $node="* ]] || { echo "$service is still running on $node"; return 1; }
}
