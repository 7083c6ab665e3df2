#!/bin/bash
# `components_ready` succeeds when every RbdComponent and its pods are ready, and prints those that are not.
: "${needed_components?names that must exist, separated by spaces}"
: "${idle_components?names that never get pods}"

components() { # NAME WANTED READY CONDITION
  kubectl -n rbd-system get rbdcomponents.rainbond.io -o 'go-template={{range .items}}{{$ready := "Unknown"}}{{$have := 0}}{{$wanted := 1}}{{with .spec.replicas}}{{$wanted = .}}{{end}}{{with .status}}{{with .replicas}}{{$wanted = .}}{{end}}{{with .readyReplicas}}{{$have = .}}{{end}}{{range .conditions}}{{if eq .type "Ready"}}{{$ready = .status}}{{end}}{{end}}{{end}}{{.metadata.name}} {{$wanted}} {{$have}} {{$ready}}{{"\n"}}{{end}}'
}
ready_pods() { # NAME READY of each pod
  kubectl -n rbd-system get pods -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{$ready := "False"}}{{range .status.conditions}}{{if eq .type "Ready"}}{{$ready = .status}}{{end}}{{end}}{{if ne .status.phase "Succeeded"}}{{.metadata.name}} {{$ready}}{{"\n"}}{{end}}{{end}}{{end}}'
}
replaced() { # prints the Deployments whose rollout is incomplete
  kubectl -n rbd-system get deployments.apps -o 'go-template={{range .items}}{{$new := 0}}{{$all := 0}}{{$seen := 0}}{{with .status}}{{with .updatedReplicas}}{{$new = .}}{{end}}{{with .replicas}}{{$all = .}}{{end}}{{with .observedGeneration}}{{$seen = .}}{{end}}{{end}}{{.metadata.name}} {{.metadata.generation}} {{$seen}} {{$new}} {{$all}}{{"\n"}}{{end}}' |
    awk '$2 != $3 || $4 != $5 { print $1 }'
}
components_ready() {
  local all pods name wanted have ready pods_ready old missing='' idle=" $idle_components "
  pods=$(ready_pods) || { echo 'The API server is not responding'; return 1; }
  old=$(replaced) || { echo 'The API server is not responding'; return 1; }
  all=$(components) || { echo 'The API server is not responding, or the RbdComponent CRD is missing'; return 1; }
  for name in $needed_components; do
    case $'\n'$all in *$'\n'"$name "*) ;; *) missing="$missing $name (not created yet)" ;; esac
  done
  while read -r name wanted have ready; do
    [ -n "$name" ] || continue
    case $idle in *" $name "*) continue ;; esac
    case " $needed_components "$'\n'"$pods" in
      *" $name "* | *$'\n'"$name-"*) pods_ready=$(printf '%s\n' "$pods" | grep -c "^$name-.* True$") || true ;;
      *) pods_ready=$have ;;
    esac
    [ "$pods_ready" -ge "$have" ] || have=$pods_ready
    if [ "$ready" != True ] || [ "$have" -lt "$wanted" ]; then missing="$missing $name ($have of $wanted)"; fi
  done <<< "$all"
  [ -z "$missing" ] || { echo "not Ready:$missing"; return 1; }
  [ -z "$old" ] || { echo "pods are being replaced: $(paste -sd ' ' <<< "$old")"; return 1; }
}
