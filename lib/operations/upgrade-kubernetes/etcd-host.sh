#!/bin/bash
# Another etcd on a host of its own, which kubeadm doesn't upgrade. One that doesn't come up is replaced by the one of before.
: "${own?address of this host}"
: "${tag?of a newer patch of its image; empty for the static pod that the kubeadm of this host writes}"
: "${config?the configuration of kubeadm for this member}"
. lib/operations/upgrade-kubernetes/gate.sh
. lib/operations/upgrade-kubernetes/etcd-version.sh
. lib/runbook/kubernetes/processes.sh
. lib/runbook/wait-for.sh
. lib/modules/distribution/kubeadm/kubeadm.sh

manifest=/etc/kubernetes/manifests/etcd.yaml before=/var/lib/slipway/upgrade/etcd.yaml
# the kubelet reads whatever is in the folder: so it is never half there
place() { cp "$1" /etc/kubernetes/.etcd.yaml && chmod 0600 /etc/kubernetes/.etcd.yaml && mv /etc/kubernetes/.etcd.yaml $manifest; }
image() { sed -n 's/^ *image: *//p' $manifest | tr -d "\"'"; }
# The same process votes for ten seconds: a kubelet that has just started may still make the pod anew.
steady() {
  local process version
  version=$(image)
  version=${version##*:}
  process=$(processes etcd) || { echo 'etcd has not started yet'; return 1; }
  [ "$process" != "$replaced" ] || { echo 'etcd has not stopped yet'; return 1; }
  etcd_runs "$own" "${version%%-*}" || return 1
  sleep 10
  [ "$(processes etcd)" = "$process" ] || { echo 'etcd has restarted'; return 1; }
  etcd_votes "$own"
}

wait_for 300 'the other etcd members' gate
mkdir -p ${before%/*}
# kept from an attempt that broke off: what is there may not have run yet
[ -f $before ] || cp -p $manifest $before
running=$(sha256sum < $manifest) replaced=$(processes etcd || true)
if [ -n "$tag" ]; then
  sed "s|^\( *image: .*\):[^:]*$|\1:$tag|" $manifest > $before.new
  place $before.new
  rm $before.new
else
  kubeadm init phase etcd local --config "$config" 2>&1 | uncoloured
fi
[ "$(sha256sum < $manifest)" != "$running" ] || replaced=
if ! wait_for 300 "$(image)" steady; then
  place $before
  echo "The new etcd version did not become healthy. Rolling back to $(image). The etcd logs are in /var/log/pods" >&2
  exit 1
fi
rm $before
