#!/bin/bash
# Stops Kubernetes on a host. Unlike kubeadm reset, it needs no API server, storage or container runtime that works.
: "${addresses?virtual IPs of the plan, with blanks between}"
. lib/operations/reset/host.sh
. lib/operations/reset/folders.sh

unmount_below() {
  local point
  mounts_below "$1" | while read -r point; do
    # Lazily and without looking at the path: the volume's server may be gone.
    umount --lazy --no-canonicalize --internal-only "$(printf %b "${point//\\/\\0}")" || true
  done
}
remove_all() { # KIND OPTION…
  timeout 20 ctr -n k8s.io "$1" ls -q 2> /dev/null | timeout 120 xargs -r ctr -n k8s.io "$1" rm "${@:2}" > /dev/null 2>&1 || true
}

may_reset
if grep -qsE '/etc/keepalived/check-(api|gateway)\.sh' /etc/keepalived/keepalived.conf; then
  systemctl disable --now --quiet keepalived
  rm -f /etc/keepalived/{keepalived.conf,check-api.sh,check-gateway.sh}
fi
if joined || mine $stamps/hold-vip; then
  for address in $addresses; do
    ip -4 -o address show to "$address/32" | while read -r _ device _ found _; do ip address delete "$found" dev "$device"; done
  done
fi
for unit in slipway-nfs-copy slipway-nfs-receive; do
  [ ! -f /etc/systemd/system/$unit.service ] || systemctl disable --now --quiet $unit
done
if installed kubelet && [ -f /etc/systemd/system/kubelet.service ]; then systemctl disable --now --quiet kubelet; fi
if joined; then
  echo 'Stopping all pods'
  unmount_below /var/lib/kubelet
  systemctl kill --signal=KILL kubepods.slice 2> /dev/null || true
  if systemctl is-active --quiet containerd; then
    remove_all tasks --force
    remove_all containers
    remove_all images
  fi
  # Shims outlive containerd. Docker's have another namespace.
  for process in /proc/[0-9]*; do
    { read -r name < "$process/comm"; } 2> /dev/null || continue
    if [ "$name" = containerd-shim ] && grep -qsxzF k8s.io "$process/cmdline"; then kill -KILL "${process##*/}" 2> /dev/null || true; fi
  done
  timeout 60 systemctl stop kubepods.slice 2> /dev/null || true
  for folder in /var/lib/kubelet /run/containerd/io.containerd.{runtime.v2.task/k8s.io,grpc.v1.cri}; do unmount_below "$folder"; done
  for namespace in /run/netns/cni-*; do ip netns delete "${namespace##*/}" 2> /dev/null || true; done
fi
