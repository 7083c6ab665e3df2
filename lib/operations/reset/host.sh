#!/bin/bash
# What this plan's installs have done on a host. A reset undoes only that.
: "${installed_at?when an install of this plan last succeeded on this host, in epoch seconds; or 0}"
. lib/runbook/owner.sh

state=/var/lib/slipway stamps=/var/lib/slipway/stamps
touched() { [ -e $state/owner ] || [ -e $state/hosts ] || [ -d $stamps ]; }
joined() {
  local marker
  marker=$(cluster_marker $stamps)
  [ -f "$marker" ] && { mine "$marker" || taken_over "$marker" "$installed_at"; }
}
installed() { [ -e "$stamps/$1" ] || [ -e "$stamps/$1.loaded" ]; } # STEP
may_reset() {
  local marker
  if joined; then return 0; fi
  for marker in $state/owner $stamps/{kubeadm-init-begun,join-begun,hold-vip}; do
    [ -f "$marker" ] || continue
    if mine "$marker"; then continue; fi
    echo "This host belongs to another plan, $owner. Reset it from that plan, or skip it" >&2
    return 1
  done
  if [ -e /etc/kubernetes/kubelet.conf ] || [ -n "$(ls -A /etc/kubernetes/manifests 2> /dev/null)" ]; then
    echo 'Kubernetes on this host was not installed by this plan. Skip this host' >&2
    return 1
  fi
}
