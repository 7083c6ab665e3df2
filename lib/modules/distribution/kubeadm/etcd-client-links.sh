#!/bin/bash
# Links the etcd client certificate to the path that etcd.sh uses. kubeadm doesn't create that file when etcd has dedicated hosts.
etcd_client_links() {
  local kind
  # An externally managed etcd may store its certificates elsewhere.
  [ -d /etc/kubernetes/pki/etcd ] || return 0
  for kind in crt key; do ln -sfn ../apiserver-etcd-client.$kind /etc/kubernetes/pki/etcd/healthcheck-client.$kind; done
}
