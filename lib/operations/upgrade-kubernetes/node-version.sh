#!/bin/bash
# Whether a node has the new version, and whether this operation cordoned it.
: "${node?its name}"
: "${version?of the kubelet that it should have}"

# A node without this annotation was cordoned by a person, and stays cordoned.
mark=slipway.io/cordoned-for
about_node() { # prints VERSION READY CORDONED MARK
  kubectl get node "$node" -o 'go-template={{.status.nodeInfo.kubeletVersion}} {{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}} {{if .spec.unschedulable}}yes{{else}}no{{end}} {{with .metadata.annotations}}{{with index . "'"$mark"'"}}{{.}}{{end}}{{end}}'
}
# Fails if the API is unavailable, as it is while the virtual IP moves: an empty answer must not read as "not cordoned by us".
read_node() {
  local about
  about=$(about_node) || return 1
  # shellcheck disable=SC2034 # not every script uses every field
  read -r node_version node_ready node_cordoned node_mark <<< "$about"
}
has_version() {
  read_node || return 1
  [ "$node_version" = "$version" ] || { echo "the kubelet version on $node is ${node_version:-unknown}, expected $version"; return 1; }
  [ "$node_ready" = True ] || { echo "$node is not Ready"; return 1; }
}
is_back() {
  has_version || return 1
  [ "$node_mark" != upgrade ] || { echo "$node is still cordoned"; return 1; }
}
