#!/bin/bash
# kubeadm colours its output even without a terminal
uncoloured() { sed -u 's/\x1b\[[0-9;]*m//g'; }
. lib/modules/network/flannel/routes.sh
# kubeadm reset leaves the pod network's interfaces. A bridge with an old address prevents new pods from starting.
clear_pod_network() {
  local link
  remove_pod_routes
  for link in cni0 flannel.1; do ip link delete "$link" 2>/dev/null || true; done
  rm -rf /etc/cni/net.d/10-flannel.conflist /run/flannel/subnet.env /var/lib/cni/networks
}
# FOLDER: kubeadm requires it to be empty, but a dedicated file system has lost+found.
empty_etcd_folder() { rmdir "$1/lost+found" 2>/dev/null || true; }
# Installs the admin kubeconfig for root. Backs up an existing one that kubeadm didn't create.
root_kubeconfig() {
  mkdir -p /root/.kube
  if [ -f /root/.kube/config ] && ! cmp -s /root/.kube/config /etc/kubernetes/admin.conf; then cp -p /root/.kube/config /root/.kube/config.slipway; fi
  install -m 0600 /etc/kubernetes/admin.conf /root/.kube/config
}
