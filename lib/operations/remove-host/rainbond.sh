#!/bin/bash
# `forgotten` checks that Rainbond's settings no longer name the host, and `gateways_serve` that the remaining gateways run. `keep_gateways`
# prevents their restart.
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
# Gateway pods list their hosts, so the operator would recreate them when one is removed: all at once up to 6.9.5, and on full hosts other
# pods could take their resources. Pin the list in the component, which takes precedence. A removed host in it is harmless.
keep_gateways() {
  local own places
  own=$(kubectl -n "$namespace" get rbdcomponents.rainbond.io rbd-gateway --ignore-not-found -o 'jsonpath={.spec.affinity}')
  places=$(kubectl -n "$namespace" get deployment rbd-gateway --ignore-not-found -o 'jsonpath={.spec.template.spec.affinity.nodeAffinity}')
  [ -n "$own" ] || [ -z "$places" ] || kubectl -n "$namespace" patch rbdcomponents.rainbond.io rbd-gateway --type=merge \
    -p "{\"metadata\":{\"annotations\":{\"$kept\":\"true\"}},\"spec\":{\"affinity\":{\"nodeAffinity\":$places}}}"
}
