#!/bin/bash
# `record_original` saves what the first install replaces on a host, for a reset to restore.
. lib/runbook/kubernetes/selinux.sh

original=/var/lib/slipway/original
runtime_files=(/etc/containerd/{config.toml,certs.d,mirrors-ca.crt} /etc/systemd/system/containerd.service /etc/crictl.yaml
  /usr/local/bin/{containerd,containerd-shim-runc-v2,ctr} /usr/local/sbin/runc /opt/cni/bin)
kubelet_files=(/etc/systemd/system/kubelet.service{,.d} /usr/local/bin/{kubeadm,kubectl,kubelet})
replaced_files=("${runtime_files[@]}" "${kubelet_files[@]}" /etc/keepalived/keepalived.conf)

record_original() {
  local path unit
  # On a host that an older release prepared, these files are already Slipway's.
  if [ -d $original ] || grep -q '^# slipway begin$' /etc/hosts; then return 0; fi
  rm -rf $original.new
  mkdir -p $original.new/files
  for path in "${replaced_files[@]}"; do
    [ ! -e "$path" ] || (cd / && cp -a --parents "$path" $original.new/files)
  done
  hostname > $original.new/hostname
  ! selinux_enforces_at_boot || touch $original.new/selinux
  [ "$(systemctl is-enabled swap.target 2> /dev/null)" != masked ] || touch $original.new/swap-masked
  for unit in containerd keepalived firewalld nfs-server; do
    ! systemctl is-active --quiet $unit || echo $unit
  done > $original.new/units
  mv $original.new $original
}
