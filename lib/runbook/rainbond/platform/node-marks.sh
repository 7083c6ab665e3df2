#!/bin/bash
# `marked` succeeds when gateway and build nodes have their annotation and label.
: "${wanted_marks?one line of NODE ANNOTATION LABEL for each}"

marked() {
  local name annotation label all found
  all=$(kubectl get nodes -o 'go-template={{range .items}}{{.metadata.name}}{{range $k, $v := .metadata.annotations}} a:{{$k}}={{printf "%.8s" $v}}{{end}}{{range $k, $v := .metadata.labels}} l:{{$k}}={{$v}}{{end}}{{"\n"}}{{end}}') || return 2
  while read -r name annotation label; do
    found=" $(printf '%s\n' "$all" | grep -- "^$name ") " || { echo "node $name not found"; return 1; }
    case $found in *" a:$annotation=true "*) ;; *) echo "$name is missing the annotation $annotation=true"; return 1 ;; esac
    case $found in *" l:$label=true "*) ;; *) echo "$name is missing the label $label=true"; return 1 ;; esac
  done <<< "$wanted_marks"
}
