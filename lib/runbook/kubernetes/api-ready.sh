#!/bin/bash
# `api_ready ADDRESS:PORT` checks that API server's readiness, and prints its response.
api_ready() {
  local code
  code=$(curl -s --noproxy '*' -o /dev/null -m 3 -w '%{http_code}' --cacert /etc/kubernetes/pki/ca.crt "https://$1/readyz" || true)
  [ "$code" = 200 ] || { echo "https://$1/readyz returned $code"; return 1; }
  echo "https://$1/readyz returned ok"
}
