#!/bin/bash
# `others_well` checks the preconditions for upgrading this control plane. The host itself may be partly upgraded by an interrupted attempt,
# which kubeadm resumes.
. lib/operations/upgrade-kubernetes/gate.sh
. lib/operations/upgrade-kubernetes/whole-manifests.sh
. lib/runbook/wait-for.sh

api_there() { kubectl get --raw /readyz > /dev/null || { echo 'the Kubernetes API is not ready'; return 1; }; }
others_well() {
  mkdir -p /var/lib/slipway/upgrade
  # kubeadm doesn't prevent concurrent upgrades on a host.
  exec 8> /var/lib/slipway/upgrade/lock
  flock -w 60 8 || { echo 'kubeadm from an earlier attempt is still running on this host. Retry when it has finished' >&2; return 1; }
  whole_manifests /etc/kubernetes/manifests /var/lib/slipway/upgrade/manifests
  wait_for 300 'the other control planes' gate
  wait_for 240 'the Kubernetes API' api_there
}
