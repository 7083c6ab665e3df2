#!/bin/bash
# `components_ready` succeeds when every RbdComponent and its pods are ready, and prints those that are not.
: "${needed_components?names that must exist, separated by spaces}"
: "${idle_components?names that never get pods}"

# One kubectl call, because each takes seconds on a host that is starting Rainbond. Prints these rows:
#   RbdComponent NAME WANTED READY CONDITION
#   Pod NAME READY
#   Deployment NAME GENERATION OBSERVED-GENERATION UPDATED ALL
component_objects() { # RESOURCES
  kubectl -n rbd-system get "$1" -o 'go-template={{range .items}}
{{- if eq .kind "RbdComponent"}}{{$ready := "Unknown"}}{{$have := 0}}{{$wanted := 1}}{{with .spec.replicas}}{{$wanted = .}}{{end}}{{with .status}}{{with .replicas}}{{$wanted = .}}{{end}}{{with .readyReplicas}}{{$have = .}}{{end}}{{range .conditions}}{{if eq .type "Ready"}}{{$ready = .status}}{{end}}{{end}}{{end}}{{.kind}} {{.metadata.name}} {{$wanted}} {{$have}} {{$ready}}{{"\n"}}
{{- else if eq .kind "Pod"}}{{if not .metadata.deletionTimestamp}}{{$ready := "False"}}{{range .status.conditions}}{{if eq .type "Ready"}}{{$ready = .status}}{{end}}{{end}}{{if ne .status.phase "Succeeded"}}{{.kind}} {{.metadata.name}} {{$ready}}{{"\n"}}{{end}}{{end}}
{{- else}}{{$new := 0}}{{$all := 0}}{{$seen := 0}}{{with .status}}{{with .updatedReplicas}}{{$new = .}}{{end}}{{with .replicas}}{{$all = .}}{{end}}{{with .observedGeneration}}{{$seen = .}}{{end}}{{end}}{{.kind}} {{.metadata.name}} {{.metadata.generation}} {{$seen}} {{$new}} {{$all}}{{"\n"}}
{{- end}}{{end}}'
}
components() { component_objects rbdcomponents.rainbond.io | cut -d ' ' -f 2-; }
components_ready() {
  local objects all pods name wanted have ready pods_ready old missing='' idle=" $idle_components "
  objects=$(component_objects pods,deployments.apps,rbdcomponents.rainbond.io) || { echo 'The API server is not responding, or the RbdComponent CRD is missing'; return 1; }
  pods=$(sed -n 's/^Pod //p' <<< "$objects")
  old=$(awk '$1 == "Deployment" && ($3 != $4 || $5 != $6) { print $2 }' <<< "$objects")
  all=$(sed -n 's/^RbdComponent //p' <<< "$objects")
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
