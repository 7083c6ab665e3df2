#!/bin/bash
# The last phases of a control plane's join, after its etcd member has been added.
: "${name?this host}"
. lib/modules/distribution/kubeadm/kubeadm.sh

config=/run/slipway/join-finish/kubeadm.yaml
# The kubelet started before this API server, so its certificate requests and Service lookups have backed off, by 30 seconds or more.
# A restart makes it retry at once. Static pods keep running.
systemctl restart kubelet
# kubeadm sets this label last. If it is set, the join is complete, and the join credentials may have expired.
if [ -z "$(kubectl get node "$name" -l node-role.kubernetes.io/control-plane -o name 2>/dev/null)" ]; then
  kubeadm join phase kubelet-wait-bootstrap --config $config 2>&1 | uncoloured
  kubeadm join phase control-plane-join all --config $config 2>&1 | uncoloured
fi
root_kubeconfig
cp /etc/kubernetes/pki/ca.crt /var/lib/slipway/stamps/join-finish
