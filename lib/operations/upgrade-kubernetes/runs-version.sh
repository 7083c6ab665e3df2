#!/bin/bash
# `runs_version` checks that all control plane components on this host run the new version.
: "${own?address of this host}"
: "${version?that it should have}"
. lib/runbook/kubernetes/api-ready.sh
. lib/runbook/kubernetes/etcd.sh

runs_version() {
  local component found
  [ "$(cat /var/lib/slipway/stamps/upgrade-control-plane 2> /dev/null)" = "$version" ] || { echo "kubeadm has not completed the upgrade to $version"; return 1; }
  for component in kube-apiserver kube-controller-manager kube-scheduler; do
    grep -q "image: .*/$component:$version\"\?$" "/etc/kubernetes/manifests/$component.yaml" || { echo "the $component manifest does not use $version"; return 1; }
  done
  api_ready "$own:6443" || return 1
  [ ! -f /etc/kubernetes/manifests/etcd.yaml ] || etcd_votes "$own" || return 1
  found=$(kubectl --server "https://$own:6443" get --raw /version | grep -o '"gitVersion": *"[^"]*"' | cut -d'"' -f4) || { echo 'could not get the API server version'; return 1; }
  [ "$found" = "$version" ] || { echo "the API server version is $found, expected $version"; return 1; }
}
