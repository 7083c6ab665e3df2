#!/bin/bash
# `api_ready ADDRESS:PORT`: 0 when that API server itself says that it is ready; prints what it says.
api_ready() {
  local code
  code=$(curl -s --noproxy '*' -o /dev/null -m 3 -w '%{http_code}' --cacert /etc/kubernetes/pki/ca.crt "https://$1/readyz" || true)
  [ "$code" = 200 ] || { echo "https://$1/readyz returned $code"; return 1; }
  echo "https://$1/readyz returned ok"
}
