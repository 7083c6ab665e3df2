#!/bin/bash
# `untaint_returned` removes Slipway's out-of-service taint from nodes whose kubelet reports again. It succeeds if no node has the taint any more.
: "${taint_key?of the out-of-service taint}"
: "${taint_value?that marks the taint as set by Slipway}"

untaint_returned() {
  local taints name ready index key value path left=0
  # shellcheck disable=SC2016
  taints=$(kubectl --request-timeout=10s get nodes -o 'go-template=
    {{- range $node := .items}}{{range $index, $taint := .spec.taints}}{{$node.metadata.name}}|
      {{- range $node.status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}|{{$index}}|{{.key}}|{{.value}}{{"\n"}}
    {{- end}}{{end}}') || return 1
  while IFS='|' read -r name ready index key value; do
    [ "$key=$value" = "$taint_key=$taint_value" ] || continue
    # NotReady counts as returned: the taint keeps the network plugin off the node, which may need it to become Ready.
    case $ready in True | False) ;; *) left=1; continue ;; esac
    path=/spec/taints/$index
    # The tests reject the patch if the taints have changed since they were read.
    kubectl --request-timeout=10s patch node "$name" --type json \
      -p "[{op: test, path: $path/key, value: $key}, {op: test, path: $path/value, value: $value}, {op: remove, path: $path}]" < /dev/null || left=1
  done <<< "$taints"
  return $left
}
