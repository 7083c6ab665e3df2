#!/bin/bash
# Checks before the upgrade that kubeadm's images are available and that the cluster can start pods.
: "${first?yes on the control plane that begins}"
: "${version?that the cluster gets}"
: "${config?a file for the configuration of kubeadm}"
. lib/operations/upgrade-kubernetes/gate.sh
. lib/operations/upgrade-kubernetes/etcd-tag.sh
. lib/operations/upgrade-kubernetes/etcd-arguments.sh
. lib/operations/upgrade-kubernetes/try-job.sh
. lib/runbook/kubernetes/verify-nodes.sh

wait_for 120 'all control planes' gate
mkdir -p "${config%/*}"
kubectl -n kube-system get configmap kubeadm-config -o 'go-template={{.data.ClusterConfiguration}}' > "$config.now"
with_tag '' < "$config.now" | sed "s/^kubernetesVersion: .*/kubernetesVersion: $version/" > "$config"
PATH=/var/lib/slipway/upgrade:$PATH
. lib/modules/distribution/kubeadm/images-there.sh
experimental=$(experimental_arguments < "$config")
if [ -n "$experimental" ] && ! grep -q '/etcd:3\.[0-6]\.' <<< "$wanted"; then
  echo "The etcd version in Kubernetes $version does not start with these arguments: $experimental. Remove them from etcd.local.extraArgs in ConfigMap kube-system/kubeadm-config, then retry" >&2
  exit 1
fi
if [ "$first" = yes ]; then
  # The same check runs at the end, where existing failures would look like results of the upgrade.
  wait_for 180 'all nodes and system pods' proved
  try_job
fi
