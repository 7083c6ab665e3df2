#!/bin/bash
# `kubeadm_upgrade KUBEADM VERSION` upgrades this control plane while its peers hold the virtual IPs and serve its kubelet.
: "${first?yes on the control plane that begins}"
: "${own?address of this host}"
: "${ignored?checks that kubeadm skips, with commas between}"
: "${patches?folder of patches that this host was installed with, or empty}"
. lib/operations/upgrade-kubernetes/addresses-away.sh
. lib/operations/upgrade-kubernetes/kubelet-elsewhere.sh
. lib/modules/distribution/kubeadm/kubeadm.sh
. lib/runbook/kubernetes/etcd.sh

replace_components() {
  if [ "$first" = yes ]; then
    "$1" upgrade apply "$2" --yes --ignore-preflight-errors="$ignored" ${patches:+--patches="$patches"} 2>&1 | uncoloured
  else
    "$1" upgrade node --ignore-preflight-errors="$ignored" ${patches:+--patches="$patches"} 2>&1 | uncoloured
  fi
  [ ! -f /etc/kubernetes/manifests/etcd.yaml ] || wait_for 120 'etcd' etcd_votes "$own"
  wait_for 120 'the API server' api_ready "$own:6443"
}
kubeadm_upgrade() {
  addresses_away
  with_kubelet_elsewhere replace_components "$@"
}
