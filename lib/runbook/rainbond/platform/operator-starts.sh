#!/bin/bash
# `operator_starts` starts the operator again and waits until it holds the lease, whose name is the same in all releases of 6.x.
# Runs after operator-stops.sh.
# shellcheck disable=SC2154 # which sets `operator_was`
: "${kept_annotation?on rbd-gateway while it has its own list of hosts}"

operator_works() {
  local holder
  holder=$(kubectl -n rbd-system get leases.coordination.k8s.io c3e7a49c.rainbond.io --ignore-not-found -o 'jsonpath={.spec.holderIdentity}') || return 1
  [ -n "$holder" ] || return 0
  grep -qxF -- "${holder%%_*}" <<< "$(operator_pods)" || { echo "the leader lease is still held by $holder"; return 1; }
}
operator_starts() {
  [ -n "$operator_was" ] || return 0
  local kept
  kept=$(kubectl -n rbd-system get rbdcomponents.rainbond.io rbd-gateway --ignore-not-found -o "jsonpath={.metadata.annotations.${kept_annotation//./\\.}}")
  [ -z "$kept" ] || kubectl -n rbd-system patch rbdcomponents.rainbond.io rbd-gateway --type=merge -p '{"metadata":{"annotations":{"'"$kept_annotation"'":null}},"spec":{"affinity":null}}'
  [ "$(kubectl -n rbd-system get deployment rainbond-operator -o 'jsonpath={.spec.replicas}')" != 0 ] || operator_stays
  kubectl -n rbd-system rollout status deployment rainbond-operator --timeout=300s
  wait_for 60 'the operator' operator_works || echo 'Continuing: a later step waits for the components'
  sleep 5
}
