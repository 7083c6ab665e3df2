#!/bin/bash
# `use_members` sets the etcd endpoints in this host's API server and in kubeadm's ClusterConfiguration. `uses_members` checks both.
: "${own?the address of this host}"
: "${servers?URLs of the members, with commas between}"
. lib/runbook/wait-for.sh
. lib/runbook/kubernetes/api-ready.sh
. lib/runbook/kubernetes/etcd.sh
. lib/runbook/kubernetes/processes.sh

manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
# Ignore the order, to avoid a needless API server restart.
are_members() { [ "$(tr ', ' '\n' <<< "$1" | sort -u)" = "$(tr , '\n' <<< "$servers" | sort)" ]; }
noted() { kubectl -n kube-system get configmap kubeadm-config -o 'go-template={{.data.ClusterConfiguration}}'; }
with_members() { # sets the endpoints in the ClusterConfiguration on stdin
  awk -v servers="$(tr , '\n' <<< "$servers" | sort | paste -sd,)" '
    /^[^ ]/ { etcd = /^etcd:/ }
    listed && /^ +- / { next }
    { listed = 0; print }
    etcd && /^ +(e|httpE)ndpoints:/ { listed = split(servers, all, ","); for (i = 1; i <= listed; i++) print "    - " all[i] }'
}
started_with_members() {
  local process
  process=$(processes kube-apiserver) || { echo 'the API server has not started yet'; return 1; }
  are_members "$(tr '\0' '\n' < "/proc/$process/cmdline" | sed -n 's/^--etcd-servers=//p')" || { echo 'the previous API server process is still running'; return 1; }
}
are_noted() {
  local now
  now=$(noted) || { echo 'the Kubernetes API is not responding'; return 1; }
  are_members "$(sed -n '/^etcd:/,/^[^ ]/s/^ *- //p' <<< "$now")" || { echo 'ConfigMap kubeadm-config lists different etcd endpoints'; return 1; }
}
note_members() {
  local now
  now=$(noted) || return 1
  kubectl -n kube-system create configmap kubeadm-config --from-literal=ClusterConfiguration="$(with_members <<< "$now")"$'\n' --dry-run=client -o yaml |
    kubectl apply --server-side --force-conflicts -f - > /dev/null
}

# A joining host reads the endpoints from kubeadm-config, and a stopped API server from its manifest.
uses_members() {
  [ -f $manifest ] || return 0
  are_members "$(etcd_servers)" || { echo "the API server uses the etcd endpoints $(etcd_servers)"; return 1; }
  processes kube-apiserver > /dev/null || return 0
  started_with_members && are_noted
}
use_members() {
  local runs=yes
  processes kube-apiserver > /dev/null || runs=''
  # Before the API server stops: it may be the only one.
  [ -z "$runs" ] || are_noted > /dev/null || wait_for 120 'the Kubernetes API' note_members
  if ! are_members "$(etcd_servers)"; then
    # Write outside the manifest folder, so that the kubelet never reads a partial file.
    (umask 077; sed "s|^\( *- --etcd-servers=\).*|\1$servers|" $manifest > /etc/kubernetes/kube-apiserver.yaml.new)
    sync /etc/kubernetes/kube-apiserver.yaml.new
    mv /etc/kubernetes/kube-apiserver.yaml.new $manifest
  fi
  [ -n "$runs" ] || return 0
  wait_for 240 'the API server to restart' started_with_members
  wait_for 240 'the API server' api_ready "$own:6443"
}
