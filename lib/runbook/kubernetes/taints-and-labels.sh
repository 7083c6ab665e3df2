#!/bin/bash
# `as_wanted` succeeds when every node has the taint and labels of its roles, and prints the differences.
: "${taint?KEY:EFFECT of the control plane taint}"
: "${wanted_nodes?one line of NODE yes|no|any LABEL=VALUE,… for each}"
: "${outdated_labels?one line of NODE LABEL for each label that must be absent}"

as_wanted() {
  local name tainted labels label found rc=0 all
  all=$(kubectl get nodes -o 'go-template={{range .items}}{{.metadata.name}}{{range .spec.taints}} taint:{{.key}}:{{.effect}}{{end}}{{range $k, $v := .metadata.labels}} {{$k}}={{$v}}{{end}}{{"\n"}}{{end}}') || return 2
  while read -r name tainted labels; do
    found=" $(printf '%s\n' "$all" | grep -- "^$name ") " || { echo "node $name not found"; return 1; }
    case $tainted,$found in
      yes,*" taint:$taint "*|any,*) ;;
      yes,*) echo "$name is missing the taint $taint"; rc=1 ;;
      no,*" taint:$taint "*) echo "$name still has the taint $taint"; rc=1 ;;
    esac
    for label in $(printf %s "$labels" | tr , ' '); do
      case $found in *" $label "*) ;; *) echo "$name is missing the label $label"; rc=1 ;; esac
    done
  done <<< "$wanted_nodes"
  while read -r name label; do
    if [ -n "$name" ] && grep -q "^$name .*$label=" <<< "$all"; then echo "$name still has the label $label"; rc=1; fi
  done <<< "$outdated_labels"
  return $rc
}
