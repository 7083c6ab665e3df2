#!/bin/bash
# Prints the state of the host's firewall, then that of its NetworkPolicy enforcer. Uses `enforcer_state` of lib/runbook/firewall/enforcer.sh.
: "${program?path of firewall.sh}"

if ! systemctl is-active --quiet slipway-firewall; then echo stopped
elif ! bash "$program" check 2> /dev/null; then echo changed
elif ! systemctl is-active --quiet slipway-firewall-watch; then echo unwatched
else echo working
fi

state=$(enforcer_state)
if [ "$state" = stopped ]; then
  booted=$(TZ=UTC systemctl show -p ActiveEnterTimestamp basic.target)
  [ $(($(date +%s) - $(date -d "${booted#*=}" +%s))) -gt 180 ] || state=starting
fi
echo "$state"
