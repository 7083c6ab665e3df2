#!/bin/bash
# Runs $trial/etcd on $trial/data, beside the cluster's etcd. It listens on loopback and requires a client certificate.
: "${trial?the folder, which is deleted whatever happens}"
: "${pki?where this host has the certificates for etcd}"
. lib/operations/restore-etcd/etcdutl.sh

etcd=
choose_ports() { # sets the URLs $own and $peer
  port=12379
  while [ -n "$(ss -ltnH "( sport = :$port or sport = :$((port + 1)) )")" ]; do
    port=$((port + 10))
    [ $port -lt 12479 ] || { echo 'No port between 12379 and 12479 is free on this host' >&2; exit 1; }
  done
  own=https://127.0.0.1:$port peer=https://127.0.0.1:$((port + 1))
}
start_temporary_etcd() {
  # The timeout stops etcd if this script is killed.
  timeout 900 "$trial/etcd" --name trial --data-dir "$trial/data" --unsafe-no-fsync --log-level error \
    --listen-client-urls "$own" --advertise-client-urls "$own" --listen-peer-urls "$peer" \
    --client-cert-auth --trusted-ca-file $pki/ca.crt --cert-file $pki/server.crt --key-file $pki/server.key \
    --peer-client-cert-auth --peer-trusted-ca-file $pki/ca.crt --peer-cert-file $pki/peer.crt --peer-key-file $pki/peer.key > "$trial/log" 2>&1 &
  etcd=$!
}
stop_temporary_etcd() {
  [ -z "$etcd" ] || { kill "$etcd" && wait "$etcd"; } 2> /dev/null || true
}
