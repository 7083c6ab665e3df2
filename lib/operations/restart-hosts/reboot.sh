#!/bin/bash
# `stop_kubelet` and `stop_pods_and_reboot`. Pods stop while the network is still up, so that etcd and MySQL hand over instead of timing out.
. lib/operations/upgrade-kubernetes/gate.sh
. lib/operations/upgrade-kubernetes/addresses-away.sh
. lib/runbook/kubernetes/processes.sh

stop_kubelet() {
  # The drain may have taken long.
  wait_for 300 'the other control planes' gate
  addresses_away
  trap 'systemctl start kubelet; [ -z "$addresses" ] || addresses_back' EXIT
  systemctl stop kubelet
}
exited() { ! processes "$1" > /dev/null; }
# DaemonSets keep their volumes through a drain. During the shutdown, the server or the route to it may stop before the unmount.
unmount_network_volumes() {
  awk 'index($2, "/var/lib/kubelet/") == 1 && $3 ~ /^(nfs4?|ceph)$/ { print $2 }' /proc/self/mounts | sort -r |
    timeout -k 5 30 xargs -r umount --no-canonicalize --internal-only > /dev/null 2>&1 ||
    echo 'Some network volumes are still mounted, which can delay the shutdown'
}
stop_pods_and_reboot() {
  local component
  for component in kube-apiserver etcd; do
    [ -f /etc/kubernetes/manifests/$component.yaml ] || continue
    processes $component | xargs -r kill || true
    wait_for 30 "$component to stop" exited $component || true
  done
  timeout 60 systemctl stop kubepods.slice || systemctl kill --signal=KILL kubepods.slice || true
  unmount_network_volumes
  # Delayed, so that this script ends first.
  systemd-run --quiet --on-active=5 --timer-property=AccuracySec=1s "$(command -v systemctl)" reboot
  trap - EXIT
  echo 'Rebooting'
}
