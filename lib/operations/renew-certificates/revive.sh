#!/bin/bash
# Renews expired certificates. All control planes run this at once, because none can reach its peers. A kubelet can't start with an expired
# certificate, and doesn't replace static pods until it has reached the API, so the components are killed and the kubelet restarts them.
: "${node?name of the Node that this host is}"
. lib/operations/renew-certificates/all-valid.sh
. lib/runbook/kubernetes/processes.sh
. lib/operations/renew-certificates/renew-all.sh

kept=/var/lib/slipway/certificates/$(date -u +%Y%m%dT%H%M%SZ)
(umask 077; mkdir -p "$kept")
cp -a "$pki" /etc/kubernetes/*.conf "$kept/"
echo "Backed up the previous certificates to $kept"
if ! kubelet_valid; then
  own=${kubelet_certificate%/*}/kubelet-client-$(date -u +%Y-%m-%d-%H-%M-%S).pem
  secret=$(mktemp -d /run/slipway-XXXXXX)
  openssl req -new -newkey rsa:2048 -nodes -keyout "$secret/key" -subj "/O=system:nodes/CN=system:node:$node" -out "$secret/request" 2> /dev/null
  printf 'keyUsage=critical,digitalSignature,keyEncipherment\nextendedKeyUsage=clientAuth\n' > "$secret/extensions"
  (umask 077; openssl x509 -req -in "$secret/request" -CA "$pki/ca.crt" -CAkey "$pki/ca.key" -set_serial "0x$(openssl rand -hex 8)" -days 365 -sha256 \
    -extfile "$secret/extensions" 2> /dev/null > "$own"; cat "$secret/key" >> "$own")
  rm -rf "$secret"
  ln -sfn "$own" $kubelet_certificate
fi
components=
if ! all_valid; then
  renew_all
  components=$(processes etcd kube-apiserver kube-controller-manager kube-scheduler) || true
fi
systemctl start containerd
systemctl restart kubelet
[ -z "$components" ] || xargs kill <<< "$components"
