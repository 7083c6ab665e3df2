#!/bin/bash
# `before_kubelet` and `after_kubelet`, on a control plane: a kubelet of a new minor makes the static pods of its host anew, the API server among them. So others hold the addresses
# meanwhile, and the next control plane waits until this one is well again.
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
  # the API server of before may answer for some moments after the new kubelet has started
  for _ in {1..60}; do
    [ "$(api_process)" = "$process_before" ] || break
    sleep 1
  done
  wait_for 240 'the API server' api_ready "$own:6443"
  [ ! -f /etc/kubernetes/manifests/etcd.yaml ] || wait_for 120 'etcd' etcd_votes "$own"
}
