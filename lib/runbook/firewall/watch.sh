#!/bin/bash
# `restore_rules` restores what another program has flushed, such as nftables.service or firewalld. Uses the functions of enforcer.sh.
: "${program?path of firewall.sh}"

restore_rules() {
  # An administrator may have stopped the firewall. Slipway reports that instead.
  if systemctl is-active --quiet slipway-firewall && ! bash "$program" check; then
    echo 'Reloading the firewall'
    systemctl reload --job-mode=fail slipway-firewall
  fi
  if [ "$(enforcer_state)" = empty ]; then
    echo 'Restarting kube-network-policies: its nftables rules are missing'
    restart_enforcer
  fi
}
