#!/bin/bash
# Bootstraps a kubelet with a token after its certificate has expired. Its pods keep running.
: "${token?a file with the token}"
. lib/operations/renew-certificates/kubelet-valid.sh
. lib/runbook/wait-for.sh

own=/etc/kubernetes/kubelet.conf first=/etc/kubernetes/bootstrap-kubelet.conf
if [ -f $own ]; then
  cp -p $own $first
  kubectl config --kubeconfig $first set-credentials slipway --token="$(cat "$token")" > /dev/null
  kubectl config --kubeconfig $first set-context --current --user=slipway > /dev/null
  rm -f $own ${kubelet_certificate%/*}/kubelet-client-*
fi
systemctl restart kubelet
wait_for 240 'a new kubelet client certificate' kubelet_valid
rm -f $first
