#!/bin/bash
# `has_clients` and `set_clients` compare and replace the allowed networks in every rule of an ApisixRoute. A missing route needs no change.

# Prints the JSON pointer and the networks of each list.
client_lists() { # ROUTE
  local defined
  defined=$(kubectl get crd apisixroutes.apisix.apache.org --ignore-not-found -o name) || return 1
  # shellcheck disable=SC2016 # a Go template
  [ -z "$defined" ] || kubectl -n rbd-system get "apisixroutes.apisix.apache.org/$1" --ignore-not-found -o \
    'go-template={{range $r, $rule := .spec.http}}{{range $p, $plugin := .plugins}}{{if eq .name "ip-restriction"}}/spec/http/{{$r}}/plugins/{{$p}}/config/whitelist {{.config.whitelist}}{{"\n"}}{{end}}{{end}}{{end}}'
}
outdated_lists() { # ROUTE NETWORKS
  local lists
  lists=$(client_lists "$1") || return 1
  awk -v wanted="[$2]" 'NF && !index($0, wanted) { print $1 }' <<< "$lists"
}
has_clients() { # ROUTE NETWORKS
  local pointers
  pointers=$(outdated_lists "$1" "$2") && [ -z "$pointers" ]
}
set_clients() { # ROUTE NETWORKS KIND
  local pointers pointer networks=\"${2// /\",\"}\"
  pointers=$(outdated_lists "$1" "$2") || return 1
  [ -n "$pointers" ] || return 0
  # The route's own step compares this annotation, and must apply its manifest again even if the plan is reverted.
  kubectl -n rbd-system annotate "$3" --field-selector "metadata.name=$1" slipway.io/input- || return 1
  for pointer in $pointers; do
    kubectl -n rbd-system patch "apisixroutes.apisix.apache.org/$1" --type=json -p "[{\"op\":\"replace\",\"path\":\"$pointer\",\"value\":[$networks]}]" || return 1
  done
}
