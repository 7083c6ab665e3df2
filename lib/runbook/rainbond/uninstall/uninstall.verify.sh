#!/bin/bash
# Checks that nothing of Rainbond is left and that every node is Ready. Lists the CRDs that stay, and nodes whose /etc/hosts was not changed.
: "${known_nodes?names and addresses of the hosts whose /etc/hosts this run changes}"

. lib/runbook/rainbond/uninstall/find-objects.sh
kept_crds() {
  kubectl get customresourcedefinitions -o name | { grep -E '[./](servicemonitors\.monitoring\.coreos\.com|apisix[a-z]*\.apisix\.apache\.org)$' || true; }
}
left=$(found_all) || exit 1
[ -z "$left" ] || { echo "not removed: $left" >&2; exit 1; }
. lib/runbook/wait-for.sh
nodes_ready() {
  local not
  not=$(kubectl get nodes -o 'go-template={{range .items}}{{$n := .metadata.name}}{{range .status.conditions}}{{if and (eq .type "Ready") (ne .status "True")}}{{$n}} {{end}}{{end}}{{end}}') || return 1
  [ -z "$not" ] || { echo "$not"; return 1; }
}
wait_for 60 'every node to be Ready' nodes_ready
kept=$(kept_crds) || exit 1
[ -z "$kept" ] || printf 'These CRDs were kept because other software may use them:\n%s\n' "$kept"
unchanged=$(kubectl get nodes -o 'go-template={{range .items}}{{.metadata.name}}{{range .status.addresses}} {{.address}}{{end}}{{"\n"}}{{end}}' |
  awk -v known="$known_nodes" 'BEGIN { split(known, names, " "); for (i in names) is[names[i]] = 1 } { for (i = 1; i <= NF; i++) if ($i in is) next; print $1 }') || exit 1
[ -z "$unchanged" ] || printf 'Remove goodrain.me from /etc/hosts manually on these nodes, or a later install may use the old address:\n%s\n' "$unchanged"
echo 'No other Rainbond resources remain in the cluster, and every node is Ready'
