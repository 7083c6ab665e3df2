#!/bin/bash
# Before kubeadm init with dedicated etcd hosts: issues the client certificate and ensures that etcd is empty.
: "${members?addresses of the etcd hosts, with blanks between}"
. lib/runbook/wait-for.sh
. lib/runbook/owner.sh
. lib/runbook/kubernetes/etcd.sh
. lib/modules/distribution/kubeadm/kubeadm.sh
. lib/modules/distribution/kubeadm/etcd-authority.sh
. lib/modules/distribution/kubeadm/etcd-client-links.sh

folder=/run/slipway/etcd-client pki=/etc/kubernetes/pki stamps=/var/lib/slipway/stamps
begun=$stamps/kubeadm-init-begun attempt=
mkdir -p $stamps
# Without the completion stamp, no other host can have joined.
if [ ! -f $stamps/kubeadm-init ] && mine $begun; then attempt=1; fi
if [ -z "$attempt" ] && [ -e /etc/kubernetes/kubelet.conf ]; then only_mine $begun; fi
if [ -n "$attempt" ] && { [ -e /etc/kubernetes/kubelet.conf ] || [ -n "$(ls -A /etc/kubernetes/manifests 2>/dev/null)" ]; }; then
  echo 'Cleaning up after an incomplete kubeadm init (no other host can have joined yet)'
  kubeadm reset --force 2>&1 | uncoloured
  clear_pod_network
fi

etcd_authority $folder/pki/etcd $folder/authority
kubeadm init phase certs apiserver-etcd-client --config $folder/kubeadm.yaml 2>&1 | uncoloured
mkdir -p $pki/etcd
install -m 0644 $folder/pki/etcd/ca.crt $pki/etcd/ca.crt
install -m 0644 $folder/pki/apiserver-etcd-client.crt $pki/
install -m 0600 $folder/pki/apiserver-etcd-client.key $pki/
rm -rf $folder/pki
etcd_client_links

all_vote() {
  local member
  for member in $members; do etcd_votes "$member" || return 1; done
}
wait_for 240 'all etcd members to become voting members' all_vote
if [ ! -f $stamps/kubeadm-init ]; then
  every='"key":"AA==","range_end":"AA=="'
  count=$(etcd_ask "${members%% *}" kv/range "{$every,\"count_only\":true}" | { grep -o '"count":"[0-9]*"' || true; } | cut -d'"' -f4)
  if [ -n "$count" ] && [ -z "$attempt" ]; then
    echo "etcd contains $count keys of another cluster, so nothing was changed. To create a new cluster, reinstall the etcd hosts" >&2
    exit 1
  fi
  if [ -n "$count" ]; then
    echo "Removing $count keys that the incomplete attempt left in etcd"
    etcd_ask "${members%% *}" kv/deleterange "{$every}" >/dev/null
  fi
  mark $begun
fi
