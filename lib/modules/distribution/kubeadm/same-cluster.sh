#!/bin/bash
# `same_cluster CONFIG`: kubeadm writes all settings at once, so those that can't change must be the cluster's. Older releases accepted edits of them without applying them.
. lib/runbook/wait-for.sh

running_settings() { kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=20s -n kube-system get configmap kubeadm-config -o 'go-template={{.data.ClusterConfiguration}}'; }
same_cluster() {
  local running key found wanted
  kubeadm config validate --config "$1"
  # A host that runs only etcd is not a node.
  [ -f /etc/kubernetes/kubelet.conf ] || return 0
  wait_for 120 'the Kubernetes API' running_settings
  running=$(running_settings)
  for key in kubernetesVersion controlPlaneEndpoint podSubnet serviceSubnet dnsDomain; do
    found=$(sed -n "s/^ *$key: //p" <<< "$running" | tr -d '"') wanted=$(sed -n "s/^ *$key: //p" "$1" | tr -d '"')
    [ "$found" = "$wanted" ] || { echo "$key is $found in the cluster, but $wanted in the plan. Change it back to $found in the plan" >&2; return 1; }
  done
}
