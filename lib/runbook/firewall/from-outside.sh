#!/bin/bash
# Tests the host's firewall from a network namespace whose address is outside the admin networks, and other hosts' local ports from here.
# The firewall drops, so that a closed port is `filtered` whether or not a program listens on it.
: "${address?of this host}"
: "${network?first three bytes of a range that is no admin network; empty when there is none}"
: "${public?ports that must not be filtered}"
: "${private?ports that must be filtered}"
: "${local_only?ADDRESS:PORT on other hosts that must be filtered}"
: "${reachable?ADDRESS:PORT on those hosts that must not}"
. lib/runbook/firewall/connects.sh

expect() { # PATTERN WHENCE TARGET [COMMAND…]
  local found
  # an attempt on a busy host may time out
  for _ in 1 2 3; do
    found=$(connects "${@:3}")
    [[ $found =~ $1 || $found != filtered ]] && break
  done
  if [[ $found =~ $1 ]]; then echo "$3 from $2: $found"; else echo "FAILED: $3 is $found from $2, expected: $1"; fi
}
remove() { ip link delete slipway-test 2> /dev/null || true; ip netns delete slipway-test 2> /dev/null || true; }
trap remove EXIT
remove
outside=(ip netns exec slipway-test)
if [ -n "$network" ]; then
  ip netns add slipway-test
  # udev would replace a random MAC address after the other end has learned it.
  ip link add slipway-test address 02:73:6c:69:70:01 type veth peer name outside netns slipway-test
  ip address add "$network.1/30" dev slipway-test
  ip link set slipway-test up
  "${outside[@]}" ip address add "$network.2/30" dev outside
  "${outside[@]}" ip link set outside up
  "${outside[@]}" ip route add default via "$network.1"
else
  echo 'Skipping the external test: the admin networks include the test addresses'
  public='' private=''
fi
results=$(
  for port in $public; do expect 'open|refused' outside "$address:$port" "${outside[@]}" & done
  for port in $private; do expect filtered outside "$address:$port" "${outside[@]}" & done
  for target in $reachable; do expect 'open|refused' 'this host' "$target" & done
  for target in $local_only; do expect filtered 'this host' "$target" & done
  wait
)
sort <<< "$results"
! grep FAILED <<< "$results" >&2 || exit 1
