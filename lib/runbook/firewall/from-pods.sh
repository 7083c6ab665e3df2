#!/bin/bash
# From a pod on each node, in a namespace like an application's: private ports and Services don't answer, and the Kubernetes API does.
# A target counts only when it answers this host, so that a stopped service can't pass for a closed one.
: "${manifest?of the test pods}"
: "${count?of the nodes}"
: "${ports?ADDRESS:PORT of hosts}"
: "${services?NAMESPACE/NAME}"
: "${neighbour_port?on which the neighbour pods listen}"
: "${domain?of the HTTPS route of the console; empty without one}"
: "${relays?PORT=ADDRESS: the client pods forward PORT to port 443 of ADDRESS}"
: "${balancer?address of the load balancer; empty without one}"
. lib/runbook/last-warning.sh
. lib/runbook/wait-for.sh
. lib/runbook/firewall/connects.sh
. lib/runbook/firewall/pods-ipv6.sh
. lib/runbook/firewall/pods-console.sh

namespace=slipway-verify-closed
remove() { kubectl delete namespace $namespace --ignore-not-found --wait="$1" > /dev/null; }
trap 'remove false || true' EXIT
remove true
kubectl apply -f "$manifest" > /dev/null

answering() { for target; do { [ "$(connects "$target")" != open ] || echo "$target"; } & done; wait; }
targets_of() { # NAMESPACE
  local names targets
  names=$(tr ' ' '\n' <<< "$services" | sed -n "s|^$1/||p")
  # shellcheck disable=SC2016,SC2086 # a Go template; lists of words
  targets=$(kubectl -n "$1" get services -o 'go-template={{range $s := .items}}{{range .spec.ports}}{{$s.metadata.name}} {{$s.spec.clusterIP}}:{{.port}}{{"\n"}}{{end}}{{end}}' |
    awk -v names=" ${names//$'\n'/ } " 'index(names, " " $1 " ") { print $2 }') && targets=$(answering $targets)
  [ -n "$targets" ] || { echo "none of the Services ${names//$'\n'/, } in namespace $1 is reachable from this host"; return 1; }
  echo "$targets"
}
# shellcheck disable=SC2086
private=$(answering $ports)
for each in $(tr ' ' '\n' <<< "$services" | cut -d/ -f1 | sort -u); do
  wait_for 60 "the Services in namespace $each" targets_of "$each"
  private+=$'\n'$(targets_of "$each")
done
private=$(xargs <<< "$private")
[ -n "$private" ] || { echo "None of $ports is reachable from this host" >&2; exit 1; }
control=$(kubectl -n default get service kubernetes -o 'jsonpath={.spec.clusterIP}:{.spec.ports[0].port}')
control+=" $(kubectl -n kube-system get service kube-dns -o 'jsonpath={.spec.clusterIP}'):53"

running() { kubectl -n $namespace get pods --field-selector status.phase=Running -o 'jsonpath={range .items[*]}{.metadata.labels.app} {.spec.nodeName} {.metadata.name} {.status.podIP}{"\n"}{end}'; }
nodes_with_all_pods() { awk '++pods[$2] == 3 { print $2 }'; }
all_run() { [ "$(running | nodes_with_all_pods | wc -l)" -ge "$count" ] || { echo "not running on every node yet $(last_warning $namespace)"; return 1; }; }
wait_for 120 'the test pods' all_run
pods=$(running)

pod_field() { awk -v app="$1" -v node="$2" -v field="$3" '$1 == app && $2 == node { print $field; exit }' <<< "$pods"; }
in_pod() { # APP NODE SCRIPT [ARGUMENT…]
  kubectl -n $namespace exec "$(pod_field "$1" "$2" 3)" -- sh -c "$3" sh "${@:4}" < /dev/null
}
reached_by() { # APP NODE ADDRESS:PORT…
  # nc ends with 1 when it can't connect
  # shellcheck disable=SC2016 # for the shell of the pod
  in_pod "$1" "$2" 'for t; do { timeout 5 nc -w 3 "${t%:*}" "${t##*:}" < /dev/null > /dev/null 2>&1; [ $? = 1 ] || echo "$t"; } & done; wait' "${@:3}"
}
ipv4_closed_on() { # NODE
  local open target
  # shellcheck disable=SC2086 # lists of words
  open=$(reached_by client "$1" $control $private) || return 1
  for target in $control; do
    grep -qxF "$target" <<< "$open" || { echo "a pod on $1 cannot reach $target, which must be open"; return 1; }
    open=$(grep -vxF "$target" <<< "$open") || true
  done
  [ -z "$open" ] || {
    echo "a pod on $1 can reach ${open//$'\n'/, }. For a Service address, check the kube-network-policies log in kube-system: it requires the nft_queue kernel module"
    return 1
  }
  echo "A pod on $1 can reach the API server and DNS, and cannot reach $private"
}
# wait_for discards the output of the attempt that succeeds.
logged() {
  local result
  result=$("$@") || { echo "$result"; return 1; }
  echo "$result" >&4
}
tests=()
for node in $(nodes_with_all_pods <<< "$pods"); do
  for check in ipv4_closed_on ipv6_closed_on ${domain:+console_closed_on}; do
    wait_for 45 "private ports to be closed on $node" logged "$check" "$node" 4>&1 &
    tests+=($!)
  done
done
failed=0
for each in "${tests[@]}"; do wait "$each" || failed=1; done
[ $failed = 0 ] || exit 1
