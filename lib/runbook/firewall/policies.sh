#!/bin/bash
# `policies FILE` prints the NetworkPolicies for the nodes that the cluster has now; `applied` and `enforced` say whether they are in effect.
: "${template?file of the policies}"
: "${enforcer?file of the DaemonSet that enforces them}"
: "${name?of that DaemonSet}"
. lib/runbook/last-warning.sh

# A host connects to pods from the first two addresses of its pod range, which its tunnel and its bridge have.
policies() {
  local ranges
  ranges=$(kubectl get nodes -o 'jsonpath={range .items[*]}{.spec.podCIDR}{"\n"}{end}' | sort | sed -n 's|\(.*\)/.*|, {ipBlock: {cidr: \1/31}}|p' | tr -d '\n') || return 1
  sed "s|, NODE-ADDRESSES|$ranges|" "$1"
}
applied() { { policies "$template" && echo --- && cat "$enforcer"; } | kubectl diff --server-side --force-conflicts --field-manager=slipway -f - > /dev/null; }
apply() { kubectl apply --server-side --force-conflicts --field-manager=slipway -f "$1"; }
# The kubelet would wait up to five minutes to restart them.
replace_crashed() {
  kubectl -n kube-system get pods -l "app=$name" -o 'jsonpath={range .items[*]}{.metadata.name} {.status.containerStatuses[0].ready} {.status.containerStatuses[0].restartCount}{"\n"}{end}' |
    awk '$2 == "false" && $3 > 0 { print $1 }' | xargs -r kubectl -n kube-system delete pod --ignore-not-found --wait=false
}
# Changes when the policies must be tested again.
test_key() { { cat "$template" "$enforcer"; kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.uid} {.status.nodeInfo.kernelVersion} {end}'; } | sha256sum; }
enforced() {
  local seen generation observed wanted updated ready
  seen=$(kubectl -n kube-system get daemonset "$name" -o 'jsonpath={.metadata.generation},{.status.observedGeneration},{.status.desiredNumberScheduled},{.status.updatedNumberScheduled},{.status.numberReady}') || return 1
  IFS=, read -r generation observed wanted updated ready <<< "$seen"
  [ "$observed $updated $ready" = "$generation $wanted $wanted" ] || { echo "$name is ready on ${ready:-0} of ${wanted:-0} nodes $(last_warning kube-system)"; return 1; }
}
