#!/bin/bash
# `all_valid` succeeds if none of this control plane's certificates has expired.
: "${pki?where this host has certificates}"
. lib/operations/renew-certificates/kubelet-valid.sh

all_valid() {
  local file
  kubelet_valid || return 1
  for file in "$pki"/apiserver.crt "$pki"/apiserver-etcd-client.crt "$pki"/etcd/server.crt "$pki"/etcd/peer.crt; do
    [ ! -f "$file" ] || valid "$file" || return 1
  done
}
