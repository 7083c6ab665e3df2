#!/bin/bash
# Uncordons a node once it is Ready with the new version.
. lib/operations/upgrade-kubernetes/node-version.sh
. lib/runbook/wait-for.sh

uncordon_node() {
  has_version || return 1
  [ "$node_mark" = upgrade ] || return 0
  kubectl uncordon "$node" && kubectl annotate node "$node" "$mark-" > /dev/null
}
wait_for 300 "$node" uncordon_node
