#!/bin/bash
# `renew_all`: kubeadm renews what this control plane has the authority for. While the API is silent it takes etcd for a local one, and `all` fails without that one's key.
. lib/modules/distribution/kubeadm/kubeadm.sh

renew_all() {
  local name names=all
  if [ ! -f /etc/kubernetes/pki/etcd/ca.key ]; then
    names='apiserver apiserver-kubelet-client front-proxy-client admin.conf controller-manager.conf scheduler.conf'
    [ ! -f /etc/kubernetes/super-admin.conf ] || names+=' super-admin.conf'
  fi
  for name in $names; do kubeadm certs renew "$name" 2>&1 | uncoloured; done
}
