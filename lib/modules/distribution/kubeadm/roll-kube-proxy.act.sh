#!/bin/bash
# Gives kube-proxy its new configuration, one node at a time, and rolls it back when a pod doesn't run with it.
: "${folder?with kubeadm.yaml}"
: "${seconds?that all nodes may take}"
. lib/modules/distribution/kubeadm/same-cluster.sh

apply() { kubectl apply --server-side --force-conflicts -l app=kube-proxy -f - <<< "$1"; }
restart() { kubectl -n kube-system rollout restart daemonset kube-proxy; }
roll_back() {
  apply "$previous"
  restart
  echo 'kube-proxy failed to start with the new settings and was rolled back. Correct the kubeadm override, then run the plan again' >&2
}
same_cluster "$folder/kubeadm.yaml"
previous=$(kubectl -n kube-system get configmap kube-proxy -o yaml | sed -E '/^  (resourceVersion|uid|creationTimestamp):/d')
# Only the ConfigMap has the label that `apply` selects.
wanted=$(kubeadm init phase addon kube-proxy --config "$folder/kubeadm.yaml" --print-manifest)
# kube-proxy has no readiness probe: without this the rollout would go on past pods that exit.
kubectl -n kube-system patch daemonset kube-proxy --type merge -p '{"spec": {"minReadySeconds": 10}}'
trap roll_back EXIT
apply "$wanted"
restart
kubectl -n kube-system rollout status daemonset kube-proxy --timeout="${seconds}s"
trap - EXIT
