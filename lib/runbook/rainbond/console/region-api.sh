#!/bin/bash
# `region_api` succeeds when the region API shows the certificate of its Secret and accepts the client certificate. Runs after region-config.sh.
: "${region_address?ADDRESS:PORT of the region API}"

fingerprint() { openssl x509 -noout -fingerprint -sha256 2>/dev/null; }
region_api() (
  set +E
  work=$(umask 077; mktemp -d /run/slipway-region.XXXXXX) || exit 1
  trap 'rm -rf -- "$work"' EXIT
  load_region_config || exit 1
  for name in client.pem client.key.pem; do region_file "$name" > "$work/$name" || { echo "region-config has no $name"; exit 1; }; done
  wanted=$(kubectl -n rbd-system get secret rbd-api-server-cert -o 'jsonpath={.data.server\.pem}' | base64 -d | fingerprint) || { echo 'Secret rbd-system/rbd-api-server-cert has no certificate server.pem'; exit 1; }
  said=$(timeout 8 openssl s_client -connect "$region_address" -cert "$work/client.pem" -key "$work/client.key.pem" </dev/null 2>&1 | tr -d '\000') || true
  found=$(fingerprint <<< "$said") || { printf 'https://%s does not respond to a TLS handshake: %s\n' "$region_address" "$(tail -n 1 <<< "$said")"; exit 1; }
  [ "$found" = "$wanted" ] || { echo "https://$region_address presents a different certificate from the one in Secret rbd-system/rbd-api-server-cert: another service is listening at that address, or rbd-api still uses an old certificate"; exit 1; }
  said=$(printf 'GET /v2/health HTTP/1.1\r\nHost: region.goodrain.me\r\nConnection: close\r\n\r\n' |
    timeout 8 openssl s_client -connect "$region_address" -cert "$work/client.pem" -key "$work/client.key.pem" -quiet 2>&1 | tr -d '\000\r') || true
  answer=$(grep -a -m 1 '^HTTP/1\.[01] [1-5]' <<< "$said") || {
    # Prefer the error line: openssl's last line only reports the closed connection.
    why=$(grep -a -i -m 1 -E 'error|alert' <<< "$said") || why=$(tail -n 1 <<< "$said")
    printf 'https://%s does not respond to a request with the region client certificate: %s\n' "$region_address" "$why"
    exit 1
  }
  printf 'https://%s returned %s\n' "$region_address" "$answer"
  case $answer in *' 5'[0-9][0-9]*) exit 1 ;; esac
)
