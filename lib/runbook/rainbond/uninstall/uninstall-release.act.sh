#!/bin/bash
# Deletes Rainbond's custom objects, workloads, claims, Helm release and cluster-wide objects, in that order. The caller defines `records`.

. lib/runbook/rainbond/uninstall/find-objects.sh
. lib/runbook/wait-for.sh
echo 'Deleting rainbond.io objects and removing their finalizers, because their controller is stopped'
for crd in $(found_crds); do
  kind=${crd#*/}
  kubectl get "$kind" --all-namespaces -o 'go-template={{range .items}}{{.metadata.namespace}} {{.metadata.name}}{{"\n"}}{{end}}' |
    while read -r space name; do
      [ "$space" = '<no value>' ] && where=() || where=(-n "$space")
      kubectl "${where[@]}" patch "$kind" "$name" --type=merge -p '{"metadata":{"finalizers":[]}}'
      kubectl "${where[@]}" delete "$kind" "$name" --ignore-not-found --wait=false
    done
done
echo 'Deleting workloads and PersistentVolumeClaims while the volume provisioners are still running'
kubectl -n rbd-system get deployments,statefulsets,daemonsets -o name | { grep -v provisioner || true; } |
  xargs -r kubectl -n rbd-system delete --ignore-not-found --wait=false
gone() { local left; left=$(kubectl -n rbd-system get pods -o name | { grep -v provisioner || true; }) || return 1; [ -z "$left" ] || { echo "$left"; return 1; }; }
wait_for 180 'pods to terminate' gone || echo 'Some pods are still terminating; deleting their PersistentVolumeClaims anyway'
kubectl -n rbd-system delete persistentvolumeclaims --all --wait=true --timeout=120s ||
  echo 'Some PersistentVolumeClaims still exist; they will be deleted with the namespace'
helm=/var/lib/slipway/helm/helm
[ -x "$helm" ] || helm=$(command -v helm) || helm=
if [ -n "$helm" ] && [ -n "$(records)" ]; then
  echo 'Uninstalling the Helm release'
  "$helm" uninstall rainbond --namespace rbd-system --no-hooks --timeout 5m || echo 'helm uninstall did not finish; deleting the remaining resources with kubectl'
fi
records | xargs -r kubectl -n rbd-system delete --ignore-not-found
# Where the cluster had a local-path-provisioner before (K3s, Rancher), the operator took over its ClusterRoleBinding: give it back.
owner=$(kubectl get serviceaccounts --all-namespaces -o 'go-template={{range .items}}{{if eq .metadata.name "local-path-provisioner-service-account"}}{{.metadata.namespace}}{{"\n"}}{{end}}{{end}}' | { grep -vx rbd-system || true; })
if [ -n "$(found_local_path)" ] && [ -n "$owner" ]; then
  kubectl patch clusterrolebinding local-path-provisioner-bind --type=json -p "[{\"op\":\"replace\",\"path\":\"/subjects/0/namespace\",\"value\":\"${owner%%$'\n'*}\"}]"
fi
found_cluster_wide | xargs -r kubectl delete --ignore-not-found
