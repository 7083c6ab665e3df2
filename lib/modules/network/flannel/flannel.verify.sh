#!/bin/bash
# Waits until flannel is applied and has set up its subnet on this host. The caller defines `applied`.
: "${node?this host}"

. lib/runbook/wait-for.sh
on_first() {
  local ready
  ready=$(kubectl -n kube-flannel get pods -l app=flannel --field-selector status.phase=Running,spec.nodeName="$node" -o 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}' 2>&1)
  [ "$ready" = True ] || { echo "flannel on $node is not ready (${ready:-no pod yet})"; return 1; }
  # The released manifest has no readiness probe. flanneld writes this file when its tunnel and rules are set up.
  [ -s /run/flannel/subnet.env ] || { echo "flannel on $node has no subnet yet"; return 1; }
}
wait_for 25 'the flannel manifest' applied
wait_for 150 "flannel on $node" on_first
echo "flannel is ready on $node"
