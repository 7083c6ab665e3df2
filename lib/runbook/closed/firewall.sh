#!/bin/bash
# `firewall.sh load|check|unload`: Slipway's chains, from the rule files beside this script.
# They are in the mangle table: it comes before kube-proxy's and flannel's rules that accept, wherever those are inserted, and after
# destination NAT.

set -Eeuo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
shopt -s nullglob
folder=$(dirname "$0")
loaded=${SLIPWAY_FIREWALL_STATE:-/run/slipway-firewall.loaded}
chains=(INPUT FORWARD ADMINS HOSTS PODS PODS-OUT TO-HOSTS)
programs=(iptables)
[ ! -e /proc/net/if_inet6 ] || programs+=(ip6tables)
# At 0, IPv6 between the pods of a host bypasses the rules. Some sites' sysctl files set that.
bridged=/proc/sys/net/bridge/bridge-nf-call-ip6tables

filters_bridges() { [ "$(cat $bridged 2> /dev/null)" != 0 ]; }
files() { if [ "$1" = iptables ]; then cat /dev/null "$folder"/*.v4; else cat /dev/null "$folder"/*.v6; fi; }
hooked() { "$1" -w -t mangle -C "$2" -j "SLIPWAY-$2" 2> /dev/null; }
# One transaction: declaring a chain empties it, and other chains stay as they are.
restore() { # PROGRAM LINES
  local try
  for try in 1 2 3 4 5; do
    # fails while another program has the lock; older versions can't wait for it
    printf '*mangle\n%s\n%s\nCOMMIT\n' "$(printf ':SLIPWAY-%s - [0:0]\n' "${chains[@]}")" "$2" | "$1-restore" --noflush && return
    [ "$try" = 5 ] || sleep 1
  done
  return 1
}
state() {
  local program
  for program in "${programs[@]}"; do
    files "$program"
    "$program-save" -t mangle 2> /dev/null | grep '^-A .*SLIPWAY-' || true
  done | sha256sum
}

case ${1-} in
  load)
    for program in "${programs[@]}"; do
      restore "$program" "$(files "$program"; for hook in INPUT FORWARD; do hooked "$program" $hook || echo "-I $hook -j SLIPWAY-$hook"; done)"
    done
    filters_bridges || echo 1 > $bridged
    state > "$loaded" ;;
  check)
    filters_bridges || { echo "$bridged is 0, expected 1" >&2; exit 1; }
    [ "$(state)" = "$(cat "$loaded" 2> /dev/null)" ] || { echo "The firewall's rules are not those in $folder" >&2; exit 1; } ;;
  unload)
    for program in "${programs[@]}"; do
      restore "$program" "$(for hook in INPUT FORWARD; do ! hooked "$program" $hook || echo "-D $hook -j SLIPWAY-$hook"; done; printf -- '-X SLIPWAY-%s\n' "${chains[@]}")"
    done
    rm -f "$loaded" ;;
  *) echo "Usage: $0 load|check|unload" >&2; exit 2 ;;
esac
