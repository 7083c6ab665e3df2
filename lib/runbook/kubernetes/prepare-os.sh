#!/bin/bash
# Checks of what prepare-os.act.sh sets up. Each prints what is wrong.
: "${host_name?the name of this host in the plan}"
: "${hosts_block?the file with the lines for /etc/hosts}"

kernel_ready() {
  local name
  grep -qw overlay /proc/filesystems || { echo 'the kernel does not support the overlay file system'; return 1; }
  for name in net/ipv4/ip_forward net/bridge/bridge-nf-call-iptables; do
    [ "$(cat "/proc/sys/$name" 2>/dev/null)" = 1 ] || { echo "/proc/sys/$name is not 1"; return 1; }
  done
}
named() { [ "$(hostname)" = "$host_name" ] || { echo "hostname is $(hostname), expected $host_name"; return 1; }; }
hosts_known() { sed -n '/^# slipway begin$/,/^# slipway end$/p' /etc/hosts | cmp -s - "$hosts_block" || { echo 'the cluster entries in /etc/hosts are missing or outdated'; return 1; }; }
. lib/runbook/kubernetes/selinux.sh
