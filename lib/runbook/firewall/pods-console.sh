#!/bin/bash
# `console_closed_on NODE`: the HTTPS route of Rainbond's console answers 403 to a pod. The test image has no TLS client, so the pod relays
# this host's request. Uses `pod_field`, `domain`, `relays` and `balancer` of from-pods.sh.
. lib/runbook/rainbond/http.sh

# shellcheck disable=SC2154 # parameters of from-pods.sh
console_closed_on() {
  local relay address status
  for relay in $relays; do
    address=${relay#*=}
    status=$(http_request GET "https://$domain/console/config/info" '' text/plain 0 "$(pod_field client "$1" 4):${relay%=*}" < /dev/null | http_status)
    case $address:$status in
      *:403) echo "A pod on $1 is denied access to https://$domain/ at $address" ;;
      *:2??)
        echo "a pod on $1 can open https://$domain/ at $address. Remove the addresses of load balancers and NAT gateways from the admin networks, or deny the cluster's hosts access there"
        return 1 ;;
      # A load balancer may drop connections from its own backends, or restrict the domain with its own error or sign-in page.
      "$balancer":*) echo "The load balancer $address returned ${status:-no response} to a pod on $1" ;;
      *) echo "https://$domain/ at $address returned ${status:-no response} to a pod on $1, expected 403"; return 1 ;;
    esac
  done
}
