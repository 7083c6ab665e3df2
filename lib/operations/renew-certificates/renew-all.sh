#!/bin/bash
# `renew_all` renews the certificates whose CA key is on this host. When the API is down, kubeadm assumes a local etcd, and `renew all`
# fails without the etcd CA key.
. lib/modules/distribution/kubeadm/kubeadm.sh

renew_all() {
  local name names=all
  if [ ! -f /etc/kubernetes/pki/etcd/ca.key ]; then
    names='apiserver apiserver-kubelet-client front-proxy-client admin.conf controller-manager.conf scheduler.conf'
    [ ! -f /etc/kubernetes/super-admin.conf ] || names+=' super-admin.conf'
  fi
  for name in $names; do kubeadm certs renew "$name" 2>&1 | uncoloured; done
}
