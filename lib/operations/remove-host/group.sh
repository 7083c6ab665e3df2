#!/bin/bash
# `can_be_spared`: the group of a service goes on without a node. `has_left`: the node has no member of it.
: "${service?its name}"
: "${namespace?of its pods}"
: "${app?their label}"
: "${node?that leaves}"
: "${others?nodes of the other members}"

members() { # NODE=True for each that is in the group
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
