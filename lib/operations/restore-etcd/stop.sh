#!/bin/bash
# Stops the control plane's components and etcd on this host. Their containers end when their manifests are gone from the kubelet's folder.
. lib/operations/restore-etcd/places.sh
. lib/operations/restore-etcd/silent.sh
. lib/runbook/wait-for.sh

mkdir -p $stopped
for component in kube-apiserver kube-controller-manager kube-scheduler etcd; do
  [ ! -f "$manifests/$component.yaml" ] || mv "$manifests/$component.yaml" "$stopped/$component.yaml"
done
systemctl start containerd kubelet
# A kubelet that hasn't reached the API since it started doesn't stop static pods. Without manifests, it won't restart killed ones either.
if ! wait_for 90 'the kubelet to stop the API server and etcd' silent; then
  echo 'The kubelet cannot stop the API server and etcd while the API is unavailable. Terminating their processes'
  { processes kube-apiserver etcd || true; } | xargs -r kill
  wait_for 150 'the API server and etcd to stop' silent
fi
