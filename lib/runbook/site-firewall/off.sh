#!/bin/bash
# `turn_firewall_off` and `firewall_off`: the site's firewalld and ufw neither run nor start at boot.
. lib/hosts/firewalls.sh

firewall_off() { [ -z "$(firewall_state firewalld)$(firewall_state ufw)" ] || { echo 'firewalld or ufw is enabled'; return 1; }; }
turn_firewall_off() {
  if [ -n "$(firewall_state firewalld)" ]; then
    echo 'Disabling firewalld'
    systemctl disable --now --quiet firewalld
  fi
  if [ -n "$(firewall_state ufw)" ]; then
    # Tells a reset to enable ufw again.
    install -D /dev/null /var/lib/slipway/stamps/ufw-disabled
    ufw --force disable
  fi
  # stopping firewalld may empty iptables
  ! systemctl is-active --quiet slipway-firewall || systemctl reload slipway-firewall
}
