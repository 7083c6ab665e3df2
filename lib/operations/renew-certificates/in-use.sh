#!/bin/bash
# `in_use ADDRESS`: 0 when etcd and the API server of this host serve the certificates that its files hold.
of_file() { openssl x509 -noout -fingerprint -sha256 -in "$1" 2>/dev/null; }
served() { # ADDRESS:PORT
  timeout 5 openssl s_client -connect "$1" < /dev/null 2>/dev/null | openssl x509 -noout -fingerprint -sha256 2>/dev/null
}
in_use() {
  local pki=/etc/kubernetes/pki port path
  while read -r port path; do
    [ -f "$pki/$path" ] || continue
    [ "$(served "$1:$port")" = "$(of_file "$pki/$path")" ] || { echo "port $port is not serving the certificate $pki/$path"; return 1; }
  done <<< $'2379 etcd/server.crt\n6443 apiserver.crt'
}
