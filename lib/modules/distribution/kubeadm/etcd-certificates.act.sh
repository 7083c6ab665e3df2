#!/bin/bash
# Renews the certificates of a dedicated etcd, which kubeadm doesn't manage. No restart is needed: etcd and the API server reload them for
# each connection.
: "${names?as the phases of kubeadm call them, with blanks between}"
. lib/modules/distribution/kubeadm/kubeadm.sh
. lib/modules/distribution/kubeadm/etcd-authority.sh

folder=/run/slipway/renew-etcd pki=/etc/kubernetes/pki
rm -rf $folder/pki
etcd_authority $folder/pki/etcd $folder/authority
for name in $names; do kubeadm init phase certs "$name" --config $folder/kubeadm.yaml 2>&1 | uncoloured; done
rm $folder/pki/etcd/ca.*
made=$(find $folder/pki -name '*.crt' -printf '%P\n')
for file in $made; do
  openssl verify -CAfile $pki/etcd/ca.crt "$folder/pki/$file" > /dev/null 2>&1 || {
    echo "The CA in $pki/etcd/ca.crt was not installed by this plan, so nothing was changed. Renew the certificates from the plan that created this cluster" >&2
    exit 1
  }
done
for file in $made; do
  install -m 0600 "$folder/pki/${file%.crt}.key" "$pki/${file%.crt}.key"
  install -m 0644 "$folder/pki/$file" "$pki/$file"
done
rm -rf $folder/pki
sync -f $pki
