#!/bin/bash
# Joins a control plane that has no local etcd. Such joins can run in parallel.
. lib/runbook/owner.sh
. lib/modules/distribution/kubeadm/kubeadm.sh
. lib/modules/distribution/kubeadm/etcd-client-links.sh

folder=/run/slipway/join-control-plane begun=/var/lib/slipway/stamps/join-begun ended=/var/lib/slipway/stamps/join-finish
finish() {
  etcd_client_links
  root_kubeconfig
  cp /etc/kubernetes/pki/ca.crt $ended
}
mkdir -p /var/lib/slipway/stamps
if [ -f $ended ] && [ -f /etc/kubernetes/kubelet.conf ]; then
  ! namesake $begun || only_mine $begun
  echo 'This host has already joined. Starting any stopped services'
  systemctl start containerd kubelet
  finish
  exit 0
fi
if [ -e /etc/kubernetes/kubelet.conf ] || [ -e /etc/kubernetes/bootstrap-kubelet.conf ] || [ -n "$(ls -A /etc/kubernetes/manifests 2>/dev/null)" ]; then
  only_mine $begun
  echo 'Cleaning up after an incomplete join'
  kubeadm reset --force 2>&1 | uncoloured
  clear_pod_network
fi
mark $begun
. lib/modules/distribution/kubeadm/join-in-turn.sh
finish
