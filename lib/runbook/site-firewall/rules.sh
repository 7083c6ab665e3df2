#!/bin/bash
# `open_firewall` and `firewall_is_open`: the site's firewalld or ufw admits what the plan needs, now and after a boot.
: "${members?addresses of the hosts and the range of the pods, which may connect to any port}"
: "${public_ports?such as 80/tcp 30000-32767/udp}"
: "${admin_ports?the same, for the admin networks}"
: "${admins?those networks}"
. lib/hosts/firewalls.sh
. lib/runbook/site-firewall/firewalld.sh
. lib/runbook/site-firewall/ufw.sh

firewall_is_open() {
  local name
  for name in firewalld ufw; do
    [ -n "$(firewall_state $name)" ] || continue
    if ! grep -qsxF "$members" /etc/slipway/site-firewall/members || ! "${name}_is_open"; then echo "$name is missing the cluster's rules"; return 1; fi
  done
}
open_firewall() {
  local name
  mkdir -p /etc/slipway/site-firewall
  for name in firewalld ufw; do
    [ -n "$(firewall_state $name)" ] || continue
    echo "$name: allowing all ports for $members; $public_ports for any source${admin_ports:+; $admin_ports for $admins}"
    "${name}_open"
  done
  echo "$members" > /etc/slipway/site-firewall/members
}
