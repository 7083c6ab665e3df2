#!/bin/bash
# `forgotten`: Rainbond's settings don't name a host. `gateways_serve`: each host that is left has its gateway. `keep_gateways`: these don't start again.
: "${namespace?of Rainbond}"
: "${node?that has left}"
: "${member?its etcd as Rainbond 5.17 knows it, or nothing}"
: "${gateways?how many are left}"
: "${answering?how many of their hosts answer}"
: "${kept?annotation by which the next install knows what to take back}"

forgotten() {
  local settings word
  settings=$(kubectl -n "$namespace" get rainbondclusters.rainbond.io -o 'go-template={{range .items}}{{with .spec}}{{range .nodesForGateway}}{{.name}} {{end}}{{range .nodesForChaos}}{{.name}} {{end}}{{with .etcdConfig}}{{range .endpoints}}{{.}} {{end}}{{end}}{{end}}{{end}}') || return 3
  for word in $node $member; do
    [[ " $settings " != *" $word "* ]] || { echo "the RainbondCluster resource still lists $word"; return 1; }
  done
}
gateways_serve() {
  local pods
  pods=$(kubectl -n "$namespace" get pods -l name=rbd-gateway -o 'jsonpath={range .items[*]}{.spec.nodeName}={.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}') || return 3
  [[ $(grep -c . <<< "$pods") -le $gateways && $(sort -u <<< "$pods" | grep -c '=True$') -ge $answering ]] ||
    { echo "expected one ready gateway pod on each of $answering hosts, found: $(paste -sd ' ' <<< "$pods")"; return 1; }
}
# Pods of the gateway list their hosts, and the operator would replace them for a shorter list: up to 6.9.5 all at once, and on full hosts other
# pods take their places. It prefers the component's own list, in which a host that is gone does no harm.
keep_gateways() {
  local own places
  own=$(kubectl -n "$namespace" get rbdcomponents.rainbond.io rbd-gateway --ignore-not-found -o 'jsonpath={.spec.affinity}')
  places=$(kubectl -n "$namespace" get deployment rbd-gateway --ignore-not-found -o 'jsonpath={.spec.template.spec.affinity.nodeAffinity}')
  [ -n "$own" ] || [ -z "$places" ] || kubectl -n "$namespace" patch rbdcomponents.rainbond.io rbd-gateway --type=merge \
    -p "{\"metadata\":{\"annotations\":{\"$kept\":\"true\"}},\"spec\":{\"affinity\":{\"nodeAffinity\":$places}}}"
}
