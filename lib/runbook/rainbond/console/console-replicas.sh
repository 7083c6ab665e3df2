#!/bin/bash
# `spread` succeeds when the replicas of the Rainbond console are ready, on enough hosts.
: "${wanted_replicas?replicas of the console}"
: "${wanted_hosts?how many hosts they must spread over}"

replicas() { kubectl -n rbd-system get rbdcomponents.rainbond.io rbd-app-ui -o 'jsonpath={.spec.replicas}'; }
pods() { # NAME NODE READY of each replica that isn't terminating
  kubectl -n rbd-system get pods -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{$ready := "False"}}{{range .status.conditions}}{{if eq .type "Ready"}}{{$ready = .status}}{{end}}{{end}}{{.metadata.name}} {{.spec.nodeName}} {{$ready}}{{"\n"}}{{end}}{{end}}' | grep '^rbd-app-ui-' | grep -v '^rbd-app-ui-migrations-' || true
}
raised() {
  local have
  have=$(replicas) || return 1
  [ "$have" = "$wanted_replicas" ] || { echo "RbdComponent rbd-app-ui specifies $have replicas, expected $wanted_replicas"; return 1; }
}
all_ready() {
  local have
  raised || return 1
  have=$(pods | grep -c ' True$') || true
  [ "$have" -ge "$wanted_replicas" ] || { echo "$have of $wanted_replicas console replicas are ready"; return 1; }
}
spread() {
  local hosts
  all_ready || return 1
  hosts=$(pods | awk '$3 == "True" { print $2 }' | sort -u | wc -l)
  [ "$hosts" -ge "$wanted_hosts" ] || { echo "all console replicas are on $(pods | awk '{ print $2; exit }')"; return 1; }
}
