#!/bin/bash
# Whether a node has the new version, and whether this operation closed it for new pods.
: "${node?its name}"
: "${version?of the kubelet that it should have}"

# an annotation tells it from a node that a person has cordoned, which stays so
mark=slipway.io/cordoned-for
about_node() { # prints VERSION READY CORDONED MARK
  kubectl get node "$node" -o 'go-template={{.status.nodeInfo.kubeletVersion}} {{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}} {{if .spec.unschedulable}}yes{{else}}no{{end}} {{with .metadata.annotations}}{{with index . "'"$mark"'"}}{{.}}{{end}}{{end}}'
}
has_version() {
  local found ready rest
  read -r found ready rest <<< "$(about_node)"
  [ "$found" = "$version" ] || { echo "the kubelet version on $node is ${found:-unknown}, expected $version"; return 1; }
  [ "$ready" = True ] || { echo "$node is not Ready"; return 1; }
}
