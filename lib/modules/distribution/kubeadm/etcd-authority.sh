#!/bin/bash
# `etcd_authority FOLDER KEYFILE` writes the etcd CA under kubeadm's file names. The key is a plan secret (32 bytes in hex), so each host,
# including a replacement, can derive the same CA independently.
etcd_authority() (
  [ ! -f "$1/ca.key" ] || exit 0
  mkdir -p "$1"
  umask 077
  # A P-256 private key in RFC 5915 format.
  printf %b "$(sed 's/../\\x&/g' <<< "30310201010420$(cat "$2")a00a06082a8648ce3d030107")" > "$1/key"
  openssl ec -inform DER -in "$1/key" -out "$1/ca.new" 2> /dev/null
  cat > "$1/ca.cnf" << 'CNF'
[req]
prompt = no
distinguished_name = name
x509_extensions = authority
[name]
CN = etcd-ca
[authority]
basicConstraints = critical, CA:true
keyUsage = critical, digitalSignature, keyEncipherment, keyCertSign
subjectKeyIdentifier = hash
CNF
  openssl req -x509 -new -sha256 -days 3650 -config "$1/ca.cnf" -key "$1/ca.new" -out "$1/ca.crt"
  rm -f "$1/key" "$1/ca.cnf"
  chmod 0644 "$1/ca.crt"
  mv "$1/ca.new" "$1/ca.key"
)
