#!/bin/bash
# `gateways_ready` succeeds when every gateway host has a ready gateway pod. `separate_gateways` reschedules pods that share a host.
# Before 6.9.6 these pods have no anti-affinity: while a replaced host's Node is missing, its pod goes to another gateway host, where the
# ports are taken, and crashes there forever. The component still reports Ready, because it expects the chart's number of replicas.

gateway_pods() { # HOST READY CREATED NAME of each scheduled pod that isn't terminating
  kubectl -n rbd-system get pods -l name=rbd-gateway -o 'go-template={{range .items}}{{if and .spec.nodeName (not .metadata.deletionTimestamp)}}{{$ready := "False"}}{{range .status.conditions}}{{if and (eq .type "Ready") (eq .status "True")}}{{$ready = "True"}}{{end}}{{end}}{{.spec.nodeName}} {{$ready}} {{.metadata.creationTimestamp}} {{.metadata.name}}{{"\n"}}{{end}}{{end}}'
}
gateways_ready() {
  local hosts pods host missing=''
  hosts=$(kubectl -n rbd-system get rainbondclusters.rainbond.io -o 'jsonpath={.items[*].spec.nodesForGateway[*].name}') && pods=$(gateway_pods) ||
    { echo 'The API server is not responding'; return 1; }
  for host in $hosts; do
    [[ $'\n'$pods == *$'\n'"$host True "* ]] || missing="$missing $host"
  done
  [ -z "$missing" ] || { echo "no ready rbd-gateway pod on:$missing"; return 1; }
}
separate_gateways() {
  local pods extra
  pods=$(gateway_pods) || return 0
  # Each host keeps its ready pod, or else its oldest.
  extra=$(LC_ALL=C sort -k1,1 -k2,2r -k3 <<< "$pods" | awk 'seen[$1]++ { print $4 }')
  # shellcheck disable=SC2086 # one argument per pod
  [ -z "$extra" ] || kubectl -n rbd-system delete pod $extra --ignore-not-found --wait=false || true
}
