#!/bin/bash
# `ipv6_closed_on NODE`: a pod reaches neither another pod nor its host at their link-local addresses, which NetworkPolicy doesn't cover.
# Uses `in_pod`, `reached_by`, `ports` and `neighbour_port` of from-pods.sh.

link_local() { # APP NODE INTERFACE-PATTERN
  # The file is missing where the kernel has no IPv6. Scope 20 is link-local; flag 08 marks a duplicate address.
  in_pod "$1" "$2" '[ ! -e /proc/net/if_inet6 ] || cat /proc/net/if_inet6' |
    awk -v name="$3" '$4 == 20 && $5 ~ /[0-7]$/ && $6 ~ name && !found++ { gsub(/..../, ":&", $1); print substr($1, 2) "%" $6 }'
}

# shellcheck disable=SC2046,SC2086,SC2154 # lists of words; parameters of from-pods.sh
ipv6_closed_on() {
  local own neighbour bridge targets open
  own=$(link_local client "$1" '^eth0$') && neighbour=$(link_local neighbour "$1" '^eth0$') && bridge=$(link_local host "$1" '^cni0$') || return 1
  [ -n "$own" ] && [ -n "$neighbour" ] || { echo "Pods on $1 have no IPv6 address"; return 0; }
  targets=$(reached_by neighbour "$1" "$neighbour:$neighbour_port") || return 1
  [ -n "$targets" ] || { echo "the test pod on $1 doesn't answer at its own IPv6 address"; return 1; }
  if [ -n "$bridge" ]; then
    # 10250 is the kubelet, which every node has.
    targets+=" $(reached_by host "$1" $(for each in $ports 10250; do echo "$bridge:${each##*:}"; done | sort -u))" || return 1
  fi
  targets=$(xargs <<< "${targets//\%cni0/%eth0}")
  open=$(reached_by client "$1" $targets) || return 1
  [ -z "$open" ] || {
    echo "a pod on $1 can reach ${open//$'\n'/, } over IPv6. On that host, check slipway-firewall.service and that net.bridge.bridge-nf-call-ip6tables is 1"
    return 1
  }
  echo "Over IPv6, a pod on $1 cannot reach $targets"
}
