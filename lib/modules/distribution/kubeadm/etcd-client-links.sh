#!/bin/bash
# A certificate where the functions that ask etcd look for one: kubeadm makes none on a control plane whose etcd has hosts of its own.
etcd_client_links() {
  local kind
  # an etcd that others run may have its certificates anywhere
  [ -d /etc/kubernetes/pki/etcd ] || return 0
  for kind in crt key; do ln -sfn ../apiserver-etcd-client.$kind /etc/kubernetes/pki/etcd/healthcheck-client.$kind; done
}
