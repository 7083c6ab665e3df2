#!/bin/bash
# Checks whether this host has joined as a control plane, and reads its etcd membership.
: "${address?the internal address of this host}"
: "${peers?those of the other control planes, with blanks between}"
. lib/runbook/kubernetes/etcd.sh

joined() {
  [ -f /etc/kubernetes/kubelet.conf ] && [ -f /etc/kubernetes/manifests/etcd.yaml ] || { echo 'not joined'; return 1; }
  etcd_votes "$address"
}
# Prints this host's "ID voter|learner started|unstarted URL" according to a healthy peer, or nothing.
my_member() {
  local peer all
  for peer in $peers; do
    all=$(etcd_members "$peer") || continue
    printf '%s\n' "$all" | awk -v url="https://$address:2380" '$4 == url'
    return 0
  done
  return 1
}
