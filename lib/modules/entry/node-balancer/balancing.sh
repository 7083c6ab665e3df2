#!/bin/bash
# `balancing`: 0 when the node's balancers listen and start at boot; otherwise it prints what is missing.
: "${instances?api, and gateways on a node that is no gateway}"
: "${ports?ADDRESS/PORT of each, with blanks between}"
: "${address?of goodrain.me on this node, or empty}"

balancing() {
  local each
  systemctl is-active --quiet slipway-balancer@api || { echo 'slipway-balancer@api is not running'; return 1; }
  for each in $instances; do
    systemctl is-enabled --quiet "slipway-balancer@$each" || { echo "slipway-balancer@$each is not enabled at boot"; return 1; }
  done
  [ -z "$address" ] || [[ $(ip -4 -o address show dev lo) == *" $address/"* ]] || { echo "$address is not assigned to interface lo"; return 1; }
  for each in $ports; do
    (: < "/dev/tcp/$each") 2> /dev/null || { echo "nothing is listening on ${each/\//:}"; return 1; }
  done
}
