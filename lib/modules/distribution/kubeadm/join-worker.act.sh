#!/bin/bash
# Joins a worker node.
: "${name?this host}"
: "${socket?of the container runtime}"
. lib/runbook/wait-for.sh
. lib/runbook/owner.sh
. lib/modules/distribution/kubeadm/kubeadm.sh

folder=/run/slipway/join-worker begun=/var/lib/slipway/stamps/join-begun ended=/var/lib/slipway/stamps/join-worker
node() { kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node "$name" -o name >/dev/null 2>&1 || { echo "Node $name not found"; return 1; }; }
mkdir -p /var/lib/slipway/stamps
if [ -f $ended ] && [ -f /etc/kubernetes/kubelet.conf ]; then
  ! namesake $begun || only_mine $begun
  echo 'This host has already joined. Starting any stopped services'
  systemctl start containerd kubelet
  exit 0
fi
if [ -f /etc/kubernetes/kubelet.conf ]; then
  only_mine $begun
  systemctl start containerd kubelet
  if wait_for 20 'the node to register' node >/dev/null 2>&1; then
    echo 'The kubelet already registered this node during an interrupted attempt'
    rm -f /etc/kubernetes/bootstrap-kubelet.conf
    kubectl --kubeconfig /etc/kubernetes/kubelet.conf annotate --overwrite node "$name" kubeadm.alpha.kubernetes.io/cri-socket="$socket"
    cp /etc/kubernetes/pki/ca.crt $ended
    exit 0
  fi
fi
if [ -e /etc/kubernetes/kubelet.conf ] || [ -e /etc/kubernetes/bootstrap-kubelet.conf ] || [ -n "$(ls -A /etc/kubernetes/manifests 2>/dev/null)" ]; then
  only_mine $begun
  echo 'Cleaning up after an incomplete join'
  kubeadm reset --force 2>&1 | uncoloured
  clear_pod_network
fi
mark $begun
# Upstream's kubelet package contains this folder. Without it, the kubelet logs an error every second.
mkdir -p /etc/kubernetes/manifests
. lib/modules/distribution/kubeadm/join-in-turn.sh
cp /etc/kubernetes/pki/ca.crt $ended
