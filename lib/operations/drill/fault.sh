#!/bin/bash
# `fault.sh cut|undo`: isolates this host, or reconnects it. systemd runs both. Everything is in memory, so a reboot also ends the fault.
: "${ssh_ports?stay open, separated by blanks}"
: "${local_interfaces?patterns of iptables for interfaces that lead to pods, separated by blanks}"
: "${addresses?virtual IPs that this host may hold, separated by blanks; or empty}"

set -fu
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
restart_keepalived=/run/slipway-drill/keepalived-stopped
programs=(iptables)
[ ! -e /proc/net/if_inet6 ] || programs=(ip6tables iptables)

# PREROUTING and POSTROUTING also see the traffic of pods and node ports. Established connections get no exception.
rules() { # PROGRAM HOOK INTERFACE-OPTION OWN-PORT-OPTION
  local chain=SLIPWAY_DRILL_$2 each
  echo ":$chain - [0:0]"
  for each in lo $local_interfaces; do echo "-A $chain $3 $each -j RETURN"; done
  for each in $ssh_ports $(sshd -T 2> /dev/null | awk '$1 == "port" { print $2 }'); do echo "-A $chain -p tcp $4 $each -j RETURN"; done
  # DHCP and neighbour discovery: the host must keep its address.
  if [ "$1" = iptables ]; then
    echo "-A $chain -p udp --dport 67:68 -j RETURN"
  else
    echo "-A $chain -p udp --dport 546:547 -j RETURN"
    echo "-A $chain -p ipv6-icmp -j RETURN"
  fi
  echo "-A $chain -j DROP"
  echo "-I $2 -j $chain"
}

# Keepalived announces its addresses by ARP, which passes iptables. A dead host announces nothing and doesn't hand over.
silence_keepalived() {
  local address main
  if [ -z "$addresses" ] || ! systemctl is-active --quiet keepalived; then return 0; fi
  touch $restart_keepalived
  systemctl kill --signal=STOP keepalived
  for address in $addresses; do
    ip -4 -o address | awk -v address="$address/" 'index($4, address) == 1 { print "address delete", $4, "dev", $2 }' | ip -batch - || return 1
  done
  # The main process ends last. Otherwise systemd with cgroup v1 can miss that the others are gone, and delays the next start by 90 s.
  main=$(systemctl show -p MainPID keepalived)
  (set +f; grep -ls '/keepalived\.service$' /proc/[0-9]*/cgroup) | cut -d/ -f3 | grep -vx "${main#*=}" | xargs -r kill -KILL
  sleep 1
  systemctl kill --signal=KILL keepalived
  systemctl stop --no-block keepalived
}

cut_off() {
  local program text try
  for program in "${programs[@]}"; do
    text=$(echo '*mangle'; rules "$program" PREROUTING -i --dport; rules "$program" POSTROUTING -o --sport; echo COMMIT)
    # Older versions of iptables-restore can't wait for the lock.
    for try in 1 2 3 4 5; do
      "$program-restore" --noflush <<< "$text" && break
      [ "$try" != 5 ] || return 1
      sleep 1
    done
  done
  silence_keepalived
}

# Can be repeated, and needs no network.
undo() {
  local program hook left=0
  for program in "${programs[@]}"; do
    for hook in PREROUTING POSTROUTING; do
      {
        "$program" -w -t mangle -F SLIPWAY_DRILL_$hook
        while "$program" -w -t mangle -D $hook -j SLIPWAY_DRILL_$hook; do :; done
        "$program" -w -t mangle -X SLIPWAY_DRILL_$hook
        ! "$program" -w -t mangle -S SLIPWAY_DRILL_$hook > /dev/null || left=1
      } 2> /dev/null
    done
  done
  if [ -e $restart_keepalived ]; then systemctl restart --no-block keepalived && rm -f $restart_keepalived || left=1; fi
  [ $left = 0 ] || return 1
  systemctl stop --no-block slipway-drill-undo.timer 2> /dev/null || true
}

case ${1-} in
  cut) cut_off ;;
  undo) undo ;;
  *) echo "Usage: $0 cut|undo" >&2; exit 2 ;;
esac
