#!/bin/bash
# `with_kubelet_elsewhere COMMAND…` points the kubelet at another API server until the command ends or the host reboots. The local one hangs
# while etcd is replaced, which would delay the new etcd by 30 s and make the node NotReady, removing its pods from Services.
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
