#!/bin/bash
# Initializes the first control plane, then writes a completion stamp. Other hosts join only after that, so an attempt without the stamp has
# no members or data and may be reset. A cluster with the stamp is never reset.
: "${name?this host}"
: "${own?ADDRESS:PORT of its API server}"
: "${endpoint?ADDRESS:PORT of a virtual IP, or empty}"
: "${others?addresses of the other control planes, with blanks between}"
: "${data?the folder of etcd}"
. lib/runbook/kubernetes/api-ready.sh
. lib/runbook/wait-for.sh
. lib/runbook/owner.sh
. lib/modules/distribution/kubeadm/kubeadm.sh

ended=/var/lib/slipway/stamps/kubeadm-init begun=/var/lib/slipway/stamps/kubeadm-init-begun
mkdir -p /var/lib/slipway/stamps
if namesake $begun; then
  if [ -e /etc/kubernetes/admin.conf ] || [ -e /etc/kubernetes/kubelet.conf ]; then only_mine $begun; fi
  # The host was reset, and the stamp belongs to the previous plan.
  rm -f $ended
fi
# kubeadm reset deletes the certificates and leaves the stamp
if [ -f $ended ] && [ -f /etc/kubernetes/pki/ca.crt ]; then
  echo 'The cluster is already initialized. Starting any stopped services'
  systemctl start containerd kubelet
  wait_for 180 "the API server on $name" api_ready "$own"
  root_kubeconfig
  exit 0
fi
# Hosts join only after the stamp is written, so a running peer belongs to a cluster that predates this host's reinstallation.
for other in $others; do
  if curl -sk --noproxy '*' -o /dev/null -m 2 "https://$other:6443/readyz"; then
    echo "$other still runs a control plane, and $name is in no cluster: kubeadm init would create a second cluster" >&2
    exit 1
  fi
done
if [ -f $ended ]; then
  if [ -d "$data/member" ] || [ -e /etc/kubernetes/kubelet.conf ]; then
    echo "$name has lost /etc/kubernetes/pki but still has cluster data. Restore that directory, or run Reset hosts to start over" >&2
    exit 1
  fi
  echo 'This host was reset manually. Creating a new cluster'
  clear_pod_network
  rm $ended
fi
if [ -d /etc/kubernetes/manifests ] && [ -n "$(ls -A /etc/kubernetes/manifests)" ] || [ -e /etc/kubernetes/kubelet.conf ]; then
  only_mine $begun
  echo 'Cleaning up after an incomplete kubeadm init (no other host can have joined yet)'
  kubeadm reset --force 2>&1 | uncoloured
  clear_pod_network
fi
if [ -n "$endpoint" ] && curl -sk --noproxy '*' -o /dev/null -m 2 "https://$endpoint/readyz" && ! curl -sk --noproxy '*' -o /dev/null -m 2 "https://$own/readyz"; then
  echo "An API server on another host already responds at $endpoint" >&2
  exit 1
fi
. lib/modules/distribution/kubeadm/images-there.sh
mark $begun
empty_etcd_folder "$data"
kubeadm init --config "$config" --upload-certs --skip-token-print --skip-certificate-key-print 2>&1 | uncoloured
root_kubeconfig
sha256sum < /run/slipway/kubeadm-init/credentials > /var/lib/slipway/stamps/join-credentials
cp /etc/kubernetes/pki/ca.crt $ended
