#!/bin/bash
# Drains a node before its kubelet changes. A node that was already cordoned stays cordoned afterwards.
. lib/operations/upgrade-kubernetes/node-version.sh
. lib/runbook/wait-for.sh

cordon_node() {
  read_node || return 1
  [ "$node_cordoned" = no ] || return 0
  kubectl annotate --overwrite node "$node" "$mark=upgrade" > /dev/null && kubectl cordon "$node"
}
wait_for 60 "$node to be cordoned" cordon_node
. lib/operations/remove-host/drain.sh
