#!/bin/bash
# `firewall.sh load|check|stop|unload`: Slipway's chains, from the rule files beside this script.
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
# kube-network-policies passes replies only on connections that have its conntrack label. It can't set that on some kernels, nor on
# connections that began before any rule used labels.
label=(-m conntrack --ctdir REPLY -m connlabel --label 28 --set -m comment --comment SLIPWAY-REPLIES)
label_rule() { iptables -w -t mangle "$1" "$2" "${label[@]}"; }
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
    for hook in PREROUTING OUTPUT; do
      # Outside the transaction: ports must be closed even without this module.
      label_rule -C $hook 2> /dev/null || label_rule -I $hook || echo "Can't label replies for NetworkPolicy: check the kernel module xt_connlabel" >&2
    done
    filters_bridges || echo 1 > $bridged
    state > "$loaded" ;;
  check)
    filters_bridges || { echo "$bridged is 0, expected 1" >&2; exit 1; }
    [ "$(state)" = "$(cat "$loaded" 2> /dev/null)" ] || { echo "The firewall's rules are not those in $folder" >&2; exit 1; } ;;
  stop | unload)
    for program in "${programs[@]}"; do
      restore "$program" "$(for hook in INPUT FORWARD; do ! hooked "$program" $hook || echo "-D $hook -j SLIPWAY-$hook"; done; printf -- '-X SLIPWAY-%s\n' "${chains[@]}")"
    done
    # The enforcer still needs the labels while the firewall is stopped.
    [ "$1" = stop ] || for hook in PREROUTING OUTPUT; do ! label_rule -C $hook 2> /dev/null || label_rule -D $hook; done
    rm -f "$loaded" ;;
  *) echo "Usage: $0 load|check|stop|unload" >&2; exit 2 ;;
esac
