#!/bin/bash
# Stops and resumes workloads. An annotation stores the replica count, so that it survives an interrupted restore.
mark=slipway.io/halted

halt() { # NAMESPACE WORKLOAD
  local had
  case $2 in
    daemonset*) kubectl -n "$1" patch "$2" --type merge -p "{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"$mark\":\"true\"}}}}}" ;;
    *)
      had=$(kubectl -n "$1" get "$2" -o 'jsonpath={.spec.replicas}') || return 1
      [ "$had" = 0 ] || kubectl -n "$1" annotate --overwrite "$2" "$mark=$had"
      kubectl -n "$1" scale "$2" --replicas=0
      ;;
  esac
}
resume() { # NAMESPACE WORKLOAD: no effect unless it was halted
  local had
  case $2 in
    daemonset*) kubectl -n "$1" patch "$2" --type merge -p "{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"$mark\":null}}}}}" ;;
    *)
      had=$(kubectl -n "$1" get "$2" -o "jsonpath={.metadata.annotations.${mark//./\\.}}") || return 1
      [ -n "$had" ] || return 0
      kubectl -n "$1" scale "$2" --replicas="$had"
      kubectl -n "$1" annotate "$2" "$mark-"
      ;;
  esac
}
halted() { # NAMESPACE WORKLOAD: none of its pods is left
  local labels left
  labels=$(kubectl -n "$1" get "$2" -o 'go-template={{range $key, $value := .spec.selector.matchLabels}}{{$key}}={{$value}},{{end}}') || return 1
  # Finished pods can stay indefinitely, such as those of Rainbond's hosts job, which has the registry's labels.
  left=$(kubectl -n "$1" get pods -l "${labels%,}" -o name --field-selector 'status.phase!=Succeeded,status.phase!=Failed') || return 1
  [ -z "$left" ] || { echo "pods still present: ${left//$'\n'/ }"; return 1; }
}
