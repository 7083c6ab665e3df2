#!/bin/bash
# Checks client certificates against every etcd member: `all_take` for files, `stored_takes` for the Secret.
: "${etcd_endpoints?ADDRESS:PORT of each member, separated by spaces}"

etcd_takes() { # CA CERTIFICATE KEY ENDPOINT
  local said host=${4%:*} match=-verify_hostname
  # Rainbond's clients also check the names in the server's certificate.
  [[ $host == *[!0-9.]* ]] || match=-verify_ip
  said=$(printf 'GET /health HTTP/1.1\r\nHost: etcd\r\nConnection: close\r\n\r\n' |
    timeout 8 openssl s_client -connect "$4" -CAfile "$1" -cert "$2" -key "$3" "$match" "$host" -verify_return_error -quiet 2>&1) || true
  case $said in
    *'"health":"true"'*) return 0 ;;
    *'address mismatch'* | *[Hh]'ostname mismatch'*)
      echo "The server certificate of etcd at $4 is not valid for $host. Add it to the certificate, or use an address that the certificate lists"
      return 1
      ;;
  esac
  printf 'etcd at %s does not accept %s: %s\n' "$4" "$2" "$(printf %s "$said" | tail -n 1)"
  return 1
}
all_take() { # CA CERTIFICATE KEY
  local endpoint
  for endpoint in $etcd_endpoints; do etcd_takes "$1" "$2" "$3" "$endpoint" || return 1; done
}
stored_takes() ( # tests the certificate stored in the Secret
  set +E
  work=$(umask 077; mktemp -d /run/slipway-etcd.XXXXXX) || exit 1
  trap 'rm -rf -- "$work"' EXIT
  for key in ca-file cert-file key-file; do
    kubectl -n rbd-system get secret rbd-etcd-secret --ignore-not-found -o "jsonpath={.data.$key}" | base64 -d > "$work/$key"
    [ -s "$work/$key" ] || { echo "Secret rbd-system/rbd-etcd-secret has no $key"; exit 1; }
  done
  all_take "$work/ca-file" "$work/cert-file" "$work/key-file"
)
