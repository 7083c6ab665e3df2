#!/bin/bash
# `unused` succeeds if the host has no Kubernetes and no other containers. Later steps replace containerd and its configuration.
. lib/runbook/owner.sh

unused() {
  local unit stamps=/var/lib/slipway/stamps
  [ ! -e /etc/kubernetes/kubelet.conf ] || only_mine $stamps/join-begun
  for unit in docker crio k3s k3s-agent rke2-server rke2-agent $([ -f $stamps/container-runtime ] || echo containerd); do
    ! systemctl is-active --quiet "$unit" || { echo "$unit is running on this host, but a new host must not have a container runtime. Remove $unit, then retry" >&2; return 1; }
  done
}
