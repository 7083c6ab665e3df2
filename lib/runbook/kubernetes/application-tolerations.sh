#!/bin/bash
# Updates how long running application pods tolerate an unreachable node. Kubernetes allows this change without a restart.
: "${seconds?from the plan; empty to restore the default}"
: "${default_seconds?that the API server gives a pod without a toleration}"
: "${annotation?records the time that Slipway gave a pod}"
: "${system_namespaces?whose pods are not changed, separated by blanks}"
. lib/runbook/wait-for.sh

admission_is_current() { # a dry run, in a namespace that is unlikely to have quotas
  local found
  found=$(kubectl -n kube-public run slipway-failover --image=none --dry-run=server -o "jsonpath={.metadata.annotations.${annotation//./\\.}}") || return 1
  [ "$found" = "$seconds" ] || { echo "a new pod would tolerate an unreachable node for ${found:-$default_seconds} s"; return 1; }
}
list_pods() { # NAMESPACE|NAME|PRIORITY CLASS|HAS ANNOTATIONS|RECORDED TIME|SUBMITTED TOLERATIONS|KEY,EFFECT,SECONDS|…
  kubectl get pods --all-namespaces --field-selector status.phase!=Succeeded,status.phase!=Failed -o 'go-template=
    {{- range .items}}{{if not .metadata.deletionTimestamp}}{{.metadata.namespace}}|{{.metadata.name}}|{{.spec.priorityClassName}}|
      {{- with .metadata.annotations}}yes|{{with index . "'"$annotation"'"}}{{urlquery .}}{{end}}{{else}}no|{{end}}|
      {{- range .metadata.managedFields}}{{if ne (print .manager) "slipway-failover"}}{{with .fieldsV1}}{{with index . "f:spec"}}
        {{- if eq (print (index . "f:tolerations")) "map[]"}}yes{{end}}{{end}}{{end}}{{end}}{{end}}
      {{- range .spec.tolerations}}|{{or .key ""}},{{or .effect ""}},{{.tolerationSeconds}}{{end}}{{"\n"}}
    {{- end}}{{end}}'
}
outdated_pods() { # NAMESPACE NAME INDEX SECONDS HAS-ANNOTATIONS
  local pods
  pods=$(list_pods) || return 1
  awk -F '|' -v wanted="$seconds" -v usual="$default_seconds" -v skipped=" $system_namespaces " -v taint=node.kubernetes.io/unreachable '
    index(skipped, " " $1 " ") || $3 ~ /^system-/ { next }
    {
      matching = defaults = not_ready = at = 0
      for (i = 7; i <= NF; i++) {
        split($i, t, ",")
        if (t[3] == usual) defaults++
        if (t[1] == "node.kubernetes.io/not-ready") not_ready = i
        if ((t[1] == "" || t[1] == taint) && (t[2] == "" || t[2] == "NoExecute")) matching++
        if (t[1] == taint && t[2] == "NoExecute") { at = i; now = t[3] "" }
      }
      if (matching != 1 || !at || now == wanted) next
      is_default = now == usual && not_ready < at && !(NF == 8 && defaults == 2 && $6 != "")
      if (now == $5 || (is_default && wanted != "")) print $1, $2, at - 7, now, $4
    }' <<< "$pods"
}
none_outdated() {
  local pods
  pods=$(outdated_pods) || return 1
  [ -n "$pods" ] || return 0
  echo "These pods don't have the plan's failover time; recreate any that can't be updated:$(awk 'NR <= 20 { printf " %s/%s", $1, $2 }' <<< "$pods")"
  return 1
}
update_pods() {
  local pods namespace name index now annotated path patch record="/metadata/annotations/${annotation%/*}~1${annotation#*/}"
  pods=$(outdated_pods) || return 1
  [ -n "$pods" ] || return 0
  while read -r namespace name index now annotated; do
    path=/spec/tolerations/$index/tolerationSeconds
    patch="{op: test, path: $path, value: $now}, {op: replace, path: $path, value: ${seconds:-$default_seconds}}"
    [ "$annotated" = yes ] || patch+=', {op: add, path: /metadata/annotations, value: {}}'
    if [ -n "$seconds" ]; then patch+=", {op: add, path: $record, value: '$seconds'}"; else patch+=", {op: remove, path: $record}"; fi
    # A pod may have been deleted since the listing. The check below reports those that remain.
    kubectl -n "$namespace" patch pod "$name" --field-manager=slipway-failover --type json -p "[$patch]" < /dev/null > /dev/null || true
  done <<< "$pods"
  none_outdated
}
