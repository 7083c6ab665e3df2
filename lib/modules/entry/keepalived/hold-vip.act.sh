#!/bin/bash
# Puts the virtual IP on this host until Keepalived takes it over. The caller defines `held`, `served`, `answers` and `mark_owner`.
: "${vip?the virtual IP}"
: "${device?its interface}"
: "${cluster_ca?the CA certificate of the cluster}"

. lib/runbook/wait-for.sh
# Keepalived may be moving the virtual IP, or its API server may be busy. Adding it now would create a duplicate address.
if [ -f "$cluster_ca" ] && systemctl is-active --quiet keepalived && grep -qF " $vip/32 " /etc/keepalived/keepalived.conf; then
  if wait_for 60 "the API at $vip" served 15; then echo "Keepalived already manages $vip"; exit 0; fi
fi
if ! held && answers "$vip"; then
  echo "The virtual IP $vip is already in use by another machine" >&2
  exit 1
fi
mkdir -p /var/lib/slipway/stamps
mark_owner
ip address replace "$vip/32" dev "$device"
echo "Assigned $vip to $device until Keepalived takes over"
