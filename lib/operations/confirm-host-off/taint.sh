#!/bin/bash
# `taint_node` marks a node as out of service, and `pods_released` checks the effect. Needs `node` of probe.sh.
: "${taint_key?of the out-of-service taint}"
: "${taint_value?that marks the taint as set by Slipway}"
. lib/runbook/wait-for.sh

# shellcheck disable=SC2154
node_field() { kubectl --request-timeout=20s get node "$node" -o "jsonpath=$1"; }
readiness() { node_field '{.status.conditions[?(@.type=="Ready")].status}'; }
taint_node() {
  local ready effects
  ready=$(readiness)
  [ "$ready" = Unknown ] || { echo "$node is still running: its kubelet reports to Kubernetes. Power it off, then start the operation again" >&2; return 1; }
  effects=$(node_field "{.spec.taints[?(@.key==\"$taint_key\")].effect}")
  if [[ $effects == *NoExecute* ]]; then echo "$node is already out of service"; else kubectl taint node "$node" "$taint_key=$taint_value:NoExecute"; fi
}
pods_released() {
  local ready pods
  ready=$(readiness) || return 1
  # If the host has returned, its kubelet stops the pods.
  [ "$ready" = Unknown ] || return 0
  pods=$(kubectl --request-timeout=20s get pods --all-namespaces --field-selector "spec.nodeName=$node" -o 'go-template=
    {{- range .items}}{{.metadata.namespace}}/{{.metadata.name}} {{range .metadata.ownerReferences}}{{if .controller}}{{.kind}}{{end}}{{end}}
      {{- if not .metadata.deletionTimestamp}}{{range .spec.tolerations}} {{or .key ""}},{{or .effect ""}},{{or .value .operator ""}}{{end}}{{end}}{{" \n"}}
    {{- end}}') || return 1
  pods=$(awk -v tolerates=" ($taint_key)?,(NoExecute)?,(Exists|$taint_value) " '$2 == "StatefulSet" && $0 !~ tolerates { printf " %s", $1 }' <<< "$pods")
  [ -z "$pods" ] || { echo "still on $node:$pods"; return 1; }
}
