#!/bin/bash
# For tests, inside `unshare -mnpf`: two hosts with two pods each, an administrator and a stranger, as network namespaces on one switch.
# The hosts have flannel's masquerading and some of kube-proxy's rules. Then it runs the commands on standard input, which may use `on` and `try`.
: "${folder?with a firewall folder for each of a and b}"
. lib/runbook/firewall/connects.sh

set -eu
mount -t tmpfs tmpfs /run
on() { SLIPWAY_FIREWALL_STATE=/run/$1.loaded ip netns exec "$@"; }
firewall() { on "$1" bash "$folder/$1/firewall.sh" "$2"; }
try() { echo "$1 > $2 $(connects "$2" ip netns exec "$1")"; }
wait_for_port() { # NAME PORT
  local deadline=$((SECONDS + 60))
  until [ "$(connects "127.0.0.1:$2" ip netns exec "$1")" = open ]; do
    [ $SECONDS -lt $deadline ] || { echo "Nothing listens on port $2 of $1" >&2; exit 1; }
    sleep 0.1
  done
}
listen() {
  on "$1" python3 -ISc 'import socket, sys, time
servers = [socket.create_server(("", int(port)), family=socket.AF_INET6, dualstack_ipv6=True, backlog=99) for port in sys.argv[1:]]
time.sleep(300)' "${@:2}" > /dev/null &
  wait_for_port "$1" "${*: -1}"
}
machine() { ip netns add "$1"; ip -n "$1" link set lo up; }
ip link add switch up type bridge
plug() { # NAME IPV4 IPV6
  machine "$1"
  ip link add "to-$1" up master switch type veth peer name eth0 netns "$1"
  ip -n "$1" -batch - <<< "address add $2/24 dev eth0
address add $3/64 dev eth0 nodad
link set eth0 up
route add default dev eth0"
}
pod() { # NAME HOST HOST-NUMBER NUMBER
  machine "$1"
  ip -n "$2" link add "veth$4" up master cni0 type veth peer name eth0 netns "$1"
  ip -n "$1" -batch - <<< "address add 10.244.$3.$4/24 dev eth0
link set eth0 addrgenmode none
address add fe80::$4/64 dev eth0 nodad
link set eth0 up
route add default via 10.244.$3.1"
}
node() { # NAME NUMBER
  plug "$1" "10.0.0.1$2" "fd00::1$2"
  ip -n "$1" -batch - <<< "link add cni0 type bridge
link set cni0 addrgenmode none
address add 10.244.$2.1/24 dev cni0
address add fe80::1/64 dev cni0 nodad
link set cni0 up"
  pod "pod-$1" "$1" "$2" 5
  pod "neighbour-$1" "$1" "$2" 6
  on "$1" bash -c 'echo 1 > /proc/sys/net/ipv4/ip_forward'
  on "$1" iptables-restore <<< "*nat
-A PREROUTING -p tcp -d 10.96.0.1 --dport 443 -j DNAT --to 10.0.0.11:6443
-A PREROUTING -p tcp -d 10.96.0.11 --dport 3306 -j DNAT --to 10.0.0.11:3306
-A PREROUTING -p tcp -d 10.96.0.20 --dport 80 -j DNAT --to 10.244.$2.5:8080
-A PREROUTING -p tcp -m addrtype --dst-type LOCAL --dport 30080 -j DNAT --to 10.244.$2.5:8080
-A POSTROUTING -s 10.244.0.0/16 ! -d 10.244.0.0/16 -j MASQUERADE
COMMIT
*filter
-A INPUT -j ACCEPT
-A FORWARD -j ACCEPT
COMMIT
*mangle
:KUBE-IPTABLES-HINT - [0:0]
COMMIT"
  listen "$1" 22 53 80 443 2379 3306 6060 6443 7070 8443 9100 10250 12379
  listen "pod-$1" 8080
}
node a 1
node b 2
plug admin 10.0.0.50 fd00::50
plug stranger 203.0.113.9 fd00::99
ip -n stranger route add 10.96.0.0/16 via 10.0.0.11 dev eth0 onlink
ip -n stranger route add 10.244.0.0/16 via 10.0.0.11 dev eth0 onlink
listen admin 3306
eval "$(cat)"
