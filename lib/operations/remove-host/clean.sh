#!/bin/bash
# Takes Kubernetes off the host that leaves. Programs, images and data of applications stay.
: "${data?the folder of etcd; empty where others run it, perhaps on this very host}"
: "${name?of this host}"
. lib/runbook/wait-for.sh
. lib/modules/distribution/kubeadm/kubeadm.sh

# kubeadm unmounts what lies below the kubelet's folder and deletes it: what is left of a volume of another machine would be emptied
foreign() {
  local left
  left=$(awk 'index($2, "/var/lib/kubelet/") == 1 && ($3 ~ /^(nfs|ceph|cifs|fuse|glusterfs)/ || $2 ~ /kubernetes\.io~csi|kubernetes\.io\/csi/) { print $2 }' /proc/self/mounts)
  [ -z "$left" ] || { echo "still mounted: ${left//$'\n'/, }"; return 1; }
}
wait_for 120 'volumes to be unmounted' foreign
if [ -f /etc/kubernetes/admin.conf ] && cmp -s /root/.kube/config /etc/kubernetes/admin.conf; then rm -f /root/.kube/config; fi
# its etcd member is out already
options=(--force --skip-phases=remove-etcd-member)
# a kubeadm of before 1.26 doesn't have it
if [[ "$(kubeadm reset --help 2> /dev/null)" == *cleanup-tmp-dir* ]]; then options+=(--cleanup-tmp-dir); fi
# beside Docker there are two, and kubeadm doesn't choose
socket=$(sed -n 's/.*--container-runtime-endpoint=\([^ "]*\).*/\1/p' /var/lib/kubelet/kubeadm-flags.env 2> /dev/null || true)
kubeadm reset "${options[@]}" ${socket:+--cri-socket "$socket"} 2>&1 | uncoloured
[ -z "$data" ] || rm -rf "$data/member"
rm -f /etc/kubernetes/slipway/encryption.yaml /etc/kubernetes/slipway/audit-policy.yaml
clear_pod_network
. lib/preflight/checks/state/leftover.iptables.fix.sh
. lib/modules/entry/node-balancer/remove.sh
. lib/runbook/remove-host-services.sh
. lib/runbook/rainbond/remove-build-cache-timer.sh
. lib/runbook/site-firewall/close.sh
# another program's settings may be of its owner
! grep -qs /etc/keepalived/check- /etc/keepalived/keepalived.conf || rm -f /etc/keepalived/keepalived.conf
rm -f /etc/keepalived/check-api.sh /etc/keepalived/check-gateway.sh
rm -f /var/lib/slipway/stamps/join-* /var/lib/slipway/stamps/kubeadm-init* /var/lib/slipway/stamps/hold-vip /var/lib/slipway/stamps/ceph
rm -rf /var/lib/slipway/restic
# the names of the hosts that were its neighbours; its own stays
names=$(awk -v name="$name" '/^# slipway begin$/ { inside = 1 } /^# slipway end$/ { inside = 0 } !inside || /^#/ || $2 == name' /etc/hosts)
printf '%s\n' "$names" > /etc/hosts
