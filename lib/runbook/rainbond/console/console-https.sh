#!/bin/bash
# Checks the HTTPS route of Rainbond's console from outside the gateway.

: "${domain?of the console}"
: "${entry?ADDRESS:PORT of the entry}"
: "${admitted_at?ADDRESS:PORT of the gateway on loopback; empty if this host is no gateway}"

. lib/runbook/rainbond/http.sh

fingerprint() { openssl x509 -noout -fingerprint -sha256 2> /dev/null; }
status_at() { http_request GET "https://$domain/console/config/info" '' text/plain 0 "$1" < /dev/null | http_status; }

served_over_https() {
  local wanted shown status
  wanted=$(kubectl -n rbd-system get secret slipway-console -o 'jsonpath={.data.tls\.crt}' | base64 -d | fingerprint) || { echo 'Secret rbd-system/slipway-console has no certificate'; return 1; }
  shown=$(timeout 8 openssl s_client -connect "$entry" -servername "$domain" < /dev/null 2> /dev/null | tr -d '\000') || true
  [ "$(fingerprint <<< "$shown")" = "$wanted" ] || { echo "$entry doesn't present the plan's certificate for $domain"; return 1; }
  status=$(status_at "$entry")
  [ "$status" = 403 ] || { echo "https://$domain/ at $entry returned ${status:-no response} to this host, expected 403: pods share their host's address"; return 1; }
  echo "https://$domain/ at $entry has the plan's certificate, and denies access from the cluster's hosts"
  [ -n "$admitted_at" ] || { echo "This host is no gateway, so it can't test access. Open https://$domain/ from an admin network"; return 0; }
  status=$(status_at "$admitted_at")
  [ "$status" = 200 ] || { echo "https://$domain/ at $admitted_at returned ${status:-no response}"; return 1; }
  echo 'The console responds to an allowed client'
}
