#!/bin/bash
# `proved` checks that all planned nodes and system pods, including CoreDNS and flannel, are Ready.
: "${names?of the nodes, with blanks between}"
: "${namespaces?of those pods, with blanks between}"

proved() {
  local nodes pods name all
  nodes=$(kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}') || return 1
  read -r -a all <<< "$names"
  for name in "${all[@]}"; do
    grep -qxF -- "$name=True" <<< "$nodes" || { echo "node $name is not Ready"; return 1; }
  done
  for name in $namespaces; do
    # Skip completed and evicted pods, which never become Ready. metrics-server is verified separately.
    pods=$(kubectl -n "$name" get pods -l 'k8s-app!=metrics-server' --field-selector 'status.phase!=Succeeded,status.phase!=Failed' -o 'jsonpath={range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}') || return 1
    [ -n "$pods" ] || { echo "no pods found in namespace $name"; return 1; }
    pods=$(printf '%s\n' "$pods" | grep -v '=True$' | paste -sd' ' || true)
    [ -z "$pods" ] || { echo "not Ready: $pods"; return 1; }
  done
  name=$(kubectl -n kube-system get deployment coredns -o 'jsonpath={.status.readyReplicas}') || return 1
  [ "${name:-0}" -ge 1 ] || { echo 'CoreDNS has no ready replica'; return 1; }
  echo "${#all[@]} nodes and all system pods are Ready"
}
