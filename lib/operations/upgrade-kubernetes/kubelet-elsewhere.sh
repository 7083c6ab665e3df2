#!/bin/bash
# `with_kubelet_elsewhere COMMAND…`: meanwhile the kubelet of this control plane reports to another one. Its own API server hangs while etcd is replaced: the kubelet would wait
# half a minute for it before it starts the new etcd, and its Node would turn NotReady, which takes its pods out of their Services. A reboot ends it, too.
: "${planes?addresses of the other control planes, with blanks between; or empty}"

with_kubelet_elsewhere() (
  if [ -n "$planes" ]; then
    elsewhere=/run/systemd/system/kubelet.service.d/90-slipway-upgrade
    trap 'rm -f $elsewhere.conf $elsewhere.yaml; systemctl daemon-reload; systemctl restart kubelet' EXIT
    mkdir -p ${elsewhere%/*}
    (umask 077; sed "s|^\( *server:\) .*|\1 https://${planes%% *}:6443|" /etc/kubernetes/kubelet.conf > $elsewhere.yaml)
    printf '[Service]\nEnvironment="KUBELET_KUBECONFIG_ARGS=--kubeconfig=%s"\n' $elsewhere.yaml > $elsewhere.conf
    systemctl daemon-reload
    systemctl restart kubelet
    # A kubelet that sees a manifest change while it starts waits two minutes for the old pod's volumes.
    for _ in {1..30}; do
      if curl -sf --noproxy '*' --max-time 2 -o /dev/null http://127.0.0.1:10248/healthz; then break; fi
      sleep 1
    done
    sleep 3
    echo "The kubelet temporarily uses the API server at ${planes%% *}"
  fi
  "$@"
)
