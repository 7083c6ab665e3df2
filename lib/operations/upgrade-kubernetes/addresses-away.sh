#!/bin/bash
# `addresses_away` moves the virtual IPs to other hosts while local components restart. Keepalived starts again when the script exits or the
# host reboots.
: "${addresses?virtual addresses that other hosts hold meanwhile, with blanks between; or empty}"
: "${api?ADDRESS:PORT of the API among them, or empty}"
. lib/runbook/wait-for.sh
. lib/runbook/kubernetes/api-ready.sh

addresses_back() { systemctl start keepalived || true; }
away() {
  local address
  for address in $addresses; do
    [[ "$(ip -4 -o address)" != *" $address/"* ]] || { echo "$address is still assigned to this host"; return 1; }
  done
  [ -z "$api" ] || api_ready "$api"
}
addresses_away() {
  [ -n "$addresses" ] || return 0
  trap addresses_back EXIT
  systemctl stop keepalived
  wait_for 60 'the virtual IPs to move to another host' away
  echo "Virtual IPs released to other hosts: $addresses"
}
