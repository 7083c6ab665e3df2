#!/bin/bash
# `one_holder VIP PEER…`: this host reaches the virtual IP, or holds it and no peer does. When every possible holder says so, exactly one has it.
. lib/modules/entry/keepalived/answers.sh

# A host drops packets that come from one of its own addresses, so a peer that answers the virtual IP doesn't hold it.
answers_vip() { # VIP PEER
  local port
  if command -v ping > /dev/null && ping -c 1 -W 1 -I "$1" "$2" > /dev/null 2>&1; then return 0; fi
  for port in 10250 6443 80; do
    # 28: a timeout; 45: the address has just moved away
    case $(curl -s --noproxy '*' --interface "$1" -m 2 -o /dev/null "http://$2:$port/" || echo $?) in 28 | 45) ;; *) return 0 ;; esac
  done
  return 1
}
one_holder() {
  local peer
  if [[ $(ip -4 -o address) != *" $1/"* ]]; then
    answers "$1" || { echo "$1 is unreachable: it is not assigned to any host, or the network drops its traffic"; return 1; }
    echo "$1 is assigned to another host"
    return
  fi
  for peer in "${@:2}"; do
    answers_vip "$1" "$peer" ||
      { echo "$1 is also assigned to $peer, or the network drops traffic for that address. Allow VRRP (IP protocol 112) between the hosts"; return 1; }
  done
  echo "$1 is assigned to this host only"
}
