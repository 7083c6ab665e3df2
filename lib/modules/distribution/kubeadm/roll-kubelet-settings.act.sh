#!/bin/bash
# Rewrites the kubelet's configuration and flags, and rolls them back when it doesn't run with them. Containers keep running.
: "${folder?with scratch.yaml for a node, or kubelet.yaml for a host that runs only etcd}"
. lib/modules/distribution/kubeadm/kubelet-runs.sh
. lib/modules/distribution/kubeadm/same-cluster.sh

rollback=/var/lib/kubelet/slipway/rollback-kubelet
roll_back() {
  journalctl -u kubelet -n 8 --no-pager -o cat >&2 || true
  cp -p $rollback/* /var/lib/kubelet/
  rm -rf $rollback
  systemctl restart kubelet
  echo 'The kubelet failed to start with the new settings and was rolled back. Correct the kubeadm override, then run the plan again' >&2
}
[ -f "$folder/kubelet.yaml" ] || same_cluster "$folder/scratch.yaml"
if [ ! -d $rollback ]; then
  mkdir -p $rollback.new
  cp -p /var/lib/kubelet/{config.yaml,kubeadm-flags.env} $rollback.new
  mv $rollback.new $rollback
fi
trap roll_back EXIT
if [ -f "$folder/kubelet.yaml" ]; then
  install -m 0644 "$folder/kubelet.yaml" /var/lib/kubelet/config.yaml
  systemctl restart kubelet
else
  kubeadm init phase kubelet-start --config "$folder/scratch.yaml"
fi
wait_for 120 'the kubelet' kubelet_runs
trap - EXIT
rm -rf $rollback
