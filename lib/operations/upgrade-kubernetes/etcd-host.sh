#!/bin/bash
# Upgrades etcd on a dedicated host, which kubeadm doesn't do. Rolls back if the new version fails to start.
: "${own?address of this host}"
: "${tag?of a newer patch of its image; empty for the static pod that the kubeadm of this host writes}"
: "${config?the configuration of kubeadm for this member}"
. lib/operations/upgrade-kubernetes/gate.sh
. lib/operations/upgrade-kubernetes/etcd-version.sh
. lib/runbook/kubernetes/processes.sh
. lib/runbook/wait-for.sh
. lib/modules/distribution/kubeadm/kubeadm.sh

manifest=/etc/kubernetes/manifests/etcd.yaml before=/var/lib/slipway/upgrade/etcd.yaml
# Rename atomically, so that the kubelet never reads a partial manifest.
place() { cp "$1" /etc/kubernetes/.etcd.yaml && chmod 0600 /etc/kubernetes/.etcd.yaml && mv /etc/kubernetes/.etcd.yaml $manifest; }
image() { sed -n 's/^ *image: *//p' $manifest | tr -d "\"'"; }
# Require the same process to stay healthy for ten seconds, because a restarted kubelet may still recreate the pod.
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
# Keep the backup from an interrupted attempt: the current manifest may never have worked.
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
