#!/bin/bash
# Checks the HTTPS route of Rainbond's console from outside the gateway.

: "${domain?of the console}"
: "${entry?ADDRESS:PORT of the entry}"
: "${refused_at?ADDRESS:PORT at which this host arrives from outside the admin networks; empty if there is none}"

. lib/runbook/rainbond/http.sh

fingerprint() { openssl x509 -noout -fingerprint -sha256 2> /dev/null; }
status_at() { http_request GET "https://$domain/console/config/info" '' text/plain 0 "$1" < /dev/null | http_status; }

served_over_https() {
  local wanted shown status
  wanted=$(kubectl -n rbd-system get secret slipway-console -o 'jsonpath={.data.tls\.crt}' | base64 -d | fingerprint) || { echo 'Secret rbd-system/slipway-console has no certificate'; return 1; }
  shown=$(timeout 8 openssl s_client -connect "$entry" -servername "$domain" < /dev/null 2> /dev/null | tr -d '\000') || true
  [ "$(fingerprint <<< "$shown")" = "$wanted" ] || { echo "$entry doesn't present the plan's certificate for $domain"; return 1; }
  status=$(status_at "$entry")
  [ "$status" = 200 ] || { echo "https://$domain/ at $entry returned ${status:-no response}"; return 1; }
  echo "https://$domain/ is served at $entry with the plan's certificate"
  [ -n "$refused_at" ] || return 0
  status=$(status_at "$refused_at")
  [ "$status" = 403 ] || { echo "https://$domain/ returned ${status:-no response} to a client outside the admin networks, expected 403"; return 1; }
  echo 'Clients outside the admin networks are denied access'
}
