#!/bin/bash
# Tests pod-to-pod connectivity between all nodes, and a Service by name, then deletes the test pods. A ConfigMap records the tested nodes,
# so that later runs can skip the test.
: "${domain?of the cluster}"
: "${count?of the nodes}"
. lib/runbook/last-warning.sh
. lib/runbook/wait-for.sh
. lib/runbook/kubernetes/network-proof.sh

service=probe.slipway-verify.svc.$domain
remove() { kubectl delete namespace slipway-verify --ignore-not-found --wait="$1" >/dev/null; }
trap 'remove false || true' EXIT
remove true
kubectl apply -f /run/slipway/verify-network/probes.yaml >/dev/null
probes_run() {
  local found
  found=$(kubectl -n slipway-verify get pods -o 'jsonpath={range .items[*]}{.spec.nodeName}={.status.containerStatuses[0].ready} {end}') || return 1
  [ "$(printf %s "$found" | tr ' ' '\n' | grep -c '=true$')" -ge "$count" ] || {
    echo "test pod readiness: $found $(last_warning slipway-verify)"
    return 1
  }
}
wait_for 120 'a test pod on every node' probes_run
pods=$(kubectl -n slipway-verify get pods -l app=probe -o 'jsonpath={range .items[*]}{.metadata.name} {.status.podIP} {.spec.nodeName}{"\n"}{end}')
reach() { # POD TARGET: sets $got to the responding node. Retries, because the server handles one client at a time
  local status
  for _ in 1 2 3; do
    status=0
    # shellcheck disable=SC2016 # for the shell of the pod
    got=$(kubectl -n slipway-verify exec "$1" -- sh -c 'i=0; while [ $i -lt 40 ]; do got=$(nc -w 2 "$0" 8080 < /dev/null 2>/dev/null); [ -n "$got" ] && { echo "$got"; exit 0; }; i=$((i + 1)); sleep 0.25; done; exit 7' "$2" </dev/null) || status=$?
    # Retry other exit codes: they come from kubectl, whose connection breaks when the virtual IP moves.
    case $status in 0) return 0 ;; 7) return 1 ;; esac
    sleep 2
  done
  echo "kubectl exec failed for pod $1, so the pod network was not tested" >&2
  exit 1
}
pairs=0
while read -r pod _ node; do
  while read -r _ address other; do
    [ "$other" != "$node" ] || continue
    reach "$pod" "$address" || { echo "A pod on $node cannot reach the pod on $other ($address)" >&2; exit 1; }
    [ "$got" = "$other" ] || { echo "A pod on $node connected to $address on $other, but the response came from $got" >&2; exit 1; }
    echo "pod on $node -> pod on $other ($address)"
    pairs=$((pairs + 1))
  done <<< "$pods"
  reach "$pod" "$service" || { echo "A pod on $node cannot reach the Service $service" >&2; exit 1; }
  echo "pod on $node -> Service $service ($got)"
done <<< "$pods"
[ "$(printf '%s\n' "$pods" | wc -l)" -ge "$count" ] || { echo 'Some nodes had no test pod' >&2; exit 1; }
kubectl -n kube-system create configmap slipway-network-verified --from-literal=nodes="$(nodes_key)" --from-literal=pairs="$pairs" --dry-run=client -o yaml | kubectl apply -f - >/dev/null
remove false
