#!/bin/bash
# `before_kubelet` and `after_kubelet` for a control plane. A minor kubelet upgrade recreates the static pods, so they move the virtual IPs
# away and wait until this control plane is healthy again.
: "${own?address of this host}"
. lib/operations/upgrade-kubernetes/gate.sh
. lib/operations/upgrade-kubernetes/addresses-away.sh
. lib/runbook/kubernetes/processes.sh

api_process() { processes kube-apiserver || true; }
before_kubelet() {
  wait_for 300 'the other control planes' gate
  addresses_away
  process_before=$(api_process)
}
after_kubelet() {
  # The old API server may still respond briefly after the new kubelet starts.
  for _ in {1..60}; do
    [ "$(api_process)" = "$process_before" ] || break
    sleep 1
  done
  wait_for 240 'the API server' api_ready "$own:6443"
  [ ! -f /etc/kubernetes/manifests/etcd.yaml ] || wait_for 120 'etcd' etcd_votes "$own"
}
