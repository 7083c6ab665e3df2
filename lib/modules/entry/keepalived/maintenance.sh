#!/bin/bash
# `release_vips` moves this host's virtual IPs away and gives it the lowest VRRP priority; `restore_priority` undoes the latter. Keepalived keeps
# running, so the host still takes a virtual IP that no other host can. The priority is edited in place: that survives a reboot, and changes
# nothing else in a configuration that an earlier release wrote.
: "${addresses?virtual IPs that another host can take, separated by spaces}"
: "${config?path of keepalived.conf}"
: "${takeover_seconds?how long to wait for another host}"
. lib/runbook/wait-for.sh
. lib/modules/entry/keepalived/answers.sh

note='# before maintenance:'
edit_config() {
  sed -Ei "$1" "$config"
  # The host may lose power next.
  sync "$config" "${config%/*}"
}
reload_if_running() { ! systemctl is-active --quiet keepalived || systemctl reload keepalived; }
assigned_here() {
  local address
  for address in $addresses; do
    [[ $(ip -4 -o address) != *" $address/"* ]] || echo "$address"
  done
}
vips_released() {
  local left
  left=$(assigned_here)
  [ -z "$left" ] || { echo "Still assigned to this host: ${left//$'\n'/, }"; return 1; }
}
taken_over() { # ADDRESS
  answers "$1" || { echo "$1 is not assigned to any host"; return 1; }
  vips_released
}

release_vips() {
  local moving address
  [ -f "$config" ] || return 0
  edit_config "s/^( *priority) ([0-9]+)\$/\1 1 $note \2/"
  moving=$(assigned_here)
  [ -n "$moving" ] || { reload_if_running; return; }
  # With nopreempt, a lower priority moves nothing. A stopping Keepalived tells its peers to take over at once.
  systemctl restart keepalived
  for address in $moving; do
    wait_for "$takeover_seconds" "another host to take over $address" taken_over "$address" || {
      echo "No other host took over. Check Keepalived, the API server and the gateway on the other hosts, then retry. Don't shut this host down yet" >&2
      return 1
    }
    # Local clients, such as the kubelet, connected from that address and would wait for a timeout. Not every kernel can close their sockets.
    ss -tK src "$address" > /dev/null 2>&1 || true
    echo "$address has moved to another host"
  done
}

priority_restored() { ! grep -qsF "$note" "$config" || { echo "$config still has the maintenance priority"; return 1; }; }
restore_priority() {
  [ -f "$config" ] || return 0
  edit_config "s/^( *priority) 1 $note ([0-9]+)\$/\1 \2/"
  reload_if_running
}
