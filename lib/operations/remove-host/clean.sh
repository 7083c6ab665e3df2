#!/bin/bash
# Removes Kubernetes from the host. Binaries, images and application data are retained.
: "${data?the folder of etcd; empty where others run it, perhaps on this very host}"
: "${name?of this host}"
. lib/runbook/wait-for.sh
. lib/modules/distribution/kubeadm/kubeadm.sh

# kubeadm reset deletes the kubelet's folder, which would erase any remote volume that is still mounted there.
foreign() {
  local left
  left=$(awk 'index($2, "/var/lib/kubelet/") == 1 && ($3 ~ /^(nfs|ceph|cifs|fuse|glusterfs)/ || $2 ~ /kubernetes\.io~csi|kubernetes\.io\/csi/) { print $2 }' /proc/self/mounts)
  [ -z "$left" ] || { echo "still mounted: ${left//$'\n'/, }"; return 1; }
}
wait_for 120 'volumes to be unmounted' foreign
if [ -f /etc/kubernetes/admin.conf ] && cmp -s /root/.kube/config /etc/kubernetes/admin.conf; then rm -f /root/.kube/config; fi
# The etcd member has already been removed.
options=(--force --skip-phases=remove-etcd-member)
# This flag requires kubeadm 1.26.
if [[ "$(kubeadm reset --help 2> /dev/null)" == *cleanup-tmp-dir* ]]; then options+=(--cleanup-tmp-dir); fi
# With Docker installed there are two CRI sockets, and kubeadm requires an explicit one.
socket=$(sed -n 's/.*--container-runtime-endpoint=\([^ "]*\).*/\1/p' /var/lib/kubelet/kubeadm-flags.env 2> /dev/null || true)
kubeadm reset "${options[@]}" ${socket:+--cri-socket "$socket"} 2>&1 | uncoloured
[ -z "$data" ] || rm -rf "$data/member"
rm -f /etc/kubernetes/slipway/encryption.yaml /etc/kubernetes/slipway/audit-policy.yaml
clear_pod_network
. lib/preflight/checks/state/leftover.iptables.fix.sh
. lib/modules/entry/node-balancer/remove.sh
. lib/runbook/remove-host-services.sh
. lib/runbook/rainbond/builds/remove-build-cache-timer.sh
. lib/runbook/site-firewall/close.sh
# Delete the Keepalived configuration only if Slipway wrote it.
! grep -qs /etc/keepalived/check- /etc/keepalived/keepalived.conf || rm -f /etc/keepalived/keepalived.conf
rm -f /etc/keepalived/check-api.sh /etc/keepalived/check-gateway.sh
rm -f /var/lib/slipway/stamps/join-* /var/lib/slipway/stamps/kubeadm-init* /var/lib/slipway/stamps/hold-vip /var/lib/slipway/stamps/ceph
rm -rf /var/lib/slipway/restic
# Remove the other cluster hosts from /etc/hosts.
names=$(awk -v name="$name" '/^# slipway begin$/ { inside = 1 } /^# slipway end$/ { inside = 0 } !inside || /^#/ || $2 == name' /etc/hosts)
printf '%s\n' "$names" > /etc/hosts
