#!/bin/bash
# The site's own firewall. `firewall_state NAME` prints `running`, `boot` for one that is stopped but starts at boot, or nothing.

firewall_state() {
  if [ "$1" = firewalld ]; then
    type -P firewall-cmd > /dev/null || return 0
    if systemctl is-active --quiet firewalld; then echo running; elif systemctl is-enabled --quiet firewalld 2> /dev/null; then echo boot; fi
  # ufw's unit is active on every Ubuntu, also while ufw is off
  elif type -P ufw > /dev/null && grep -qsiE "^ENABLED=[\"']?yes" /etc/ufw/ufw.conf; then
    if iptables -w -S ufw-user-input > /dev/null 2>&1; then echo running; else echo boot; fi
  fi
}
# Prints `NAME STATE` for each enabled firewall, and `admits ADDRESS…` for the addresses that Slipway has allowed.
print_firewalls() {
  local name state
  for name in firewalld ufw; do
    state=$(firewall_state $name)
    [ -z "$state" ] || echo "$name $state"
  done
  [ ! -r /etc/slipway/site-firewall/members ] || echo "admits $(< /etc/slipway/site-firewall/members)"
}
