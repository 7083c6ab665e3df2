#!/bin/bash
# `etcd_tag TAG` sets the etcd image tag that kubeadm installs. An empty tag restores the default.

with_tag() { # TAG: sets it in the ClusterConfiguration on stdin
  awk -v tag="$1" '
    /^[^ ]/ { etcd = /^etcd:/; stacked = 0 }
    etcd && /^  [^ ]/ { stacked = /^  local:/ }
    stacked && /^    imageTag:/ { next }
    { print }
    etcd && /^  local:/ && tag != "" { print "    imageTag: " tag }'
}
etcd_tag() {
  local now new
  now=$(kubectl -n kube-system get configmap kubeadm-config -o 'go-template={{.data.ClusterConfiguration}}')
  new=$(with_tag "$1" <<< "$now")
  [ "$new" != "$now" ] || return 0
  kubectl -n kube-system create configmap kubeadm-config --from-literal=ClusterConfiguration="$new"$'\n' --dry-run=client -o yaml |
    kubectl apply --server-side --force-conflicts -f - > /dev/null
  echo "Set the etcd image tag in kubeadm-config to ${1:-the kubeadm default}"
}
