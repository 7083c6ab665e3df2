#!/bin/bash
# Sets up kernel modules and settings, swap, the hostname, /etc/hosts and SELinux. The caller defines `without_boot_swap FILE` and `switch_swap_off`.
: "${host_name?the name of this host in the plan}"
: "${hosts_block?the file with the lines for /etc/hosts}"
: "${relax_selinux?yes or no}"

. lib/runbook/kubernetes/original-state.sh
record_original
# First, because a policy can deny what follows: hostnamectl then waits 25 s.
if [ "$relax_selinux" = yes ]; then
  if selinux_enforces; then
    echo 'Setting SELinux to permissive mode'
    setenforce 0
  fi
  ! selinux_enforces_at_boot || replace_selinux_mode enforcing permissive -i --follow-symlinks /etc/selinux/config
fi
echo 'Loading kernel modules'
# Ignore failures: a module may be built in. The required features are verified afterwards.
for module in overlay br_netfilter nf_conntrack vxlan; do modprobe "$module" 2>/dev/null || echo "Could not load module $module; it may be built into the kernel"; done
echo 'Setting kernel parameters'
# Set the values directly: sysctl before 3.3.16 doesn't support the "-" prefix that the file uses.
sysctl -q -w net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
sysctl -q -w net.bridge.bridge-nf-call-ip6tables=1 2>/dev/null || true
. lib/runbook/kubernetes/lasting-settings.sh
make_lasting
. lib/runbook/kubernetes/kernel-unit.sh
install_kernel_unit
echo 'Disabling swap'
switch_swap_off
if [ -f /etc/fstab ] && ! without_boot_swap /etc/fstab | cmp -s - /etc/fstab; then
  echo 'Adding the noauto option to swap entries in /etc/fstab (backup: /etc/fstab.slipway)'
  [ -e /etc/fstab.slipway ] || cp -p /etc/fstab /etc/fstab.slipway
  without_boot_swap /etc/fstab > /var/lib/slipway/fstab.new
  cat /var/lib/slipway/fstab.new > /etc/fstab
  rm -f /var/lib/slipway/fstab.new
fi
if [ "$(hostname)" != "$host_name" ]; then
  echo 'Setting the hostname to' "$host_name"
  printf '%s\n' "$host_name" > /etc/hostname
  hostnamectl set-hostname "$host_name" 2>/dev/null || hostname "$host_name"
fi
echo 'Adding all cluster hosts to /etc/hosts'
# Write in place, because /etc/hosts may be a bind mount.
kept=$(sed '/^# slipway begin$/,/^# slipway end$/d' /etc/hosts)
{ printf '%s\n' "$kept"; cat "$hosts_block"; } > /var/lib/slipway/hosts.new
cat /var/lib/slipway/hosts.new > /etc/hosts
rm -f /var/lib/slipway/hosts.new
