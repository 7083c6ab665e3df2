#!/bin/bash
# Everything of a control plane's join that other joins need not wait for: preflight, certificates, kubeconfigs, manifests and kubelet. The
# manifests wait beside their folder, so that no API server starts before its etcd.
: "${name?this host}"
: "${data?the folder of etcd}"
. lib/modules/distribution/kubeadm/member.sh
. lib/runbook/owner.sh
. lib/modules/distribution/kubeadm/kubeadm.sh

waiting=/var/lib/slipway/manifests begun=/var/lib/slipway/stamps/join-begun config=/run/slipway/join-prepare/kubeadm.yaml
mkdir -p /var/lib/slipway/stamps $waiting
if [ -e /etc/kubernetes/kubelet.conf ] || [ -e /etc/kubernetes/bootstrap-kubelet.conf ] || [ -e /etc/kubernetes/pki ] || [ -n "$(ls -A /etc/kubernetes/manifests 2>/dev/null)" ]; then
  only_mine $begun
  member=
  if [ -e /etc/kubernetes/pki/etcd/healthcheck-client.key ]; then
    member=$(my_member) || { echo 'etcd is not responding on any other control plane, so nothing was changed' >&2; exit 1; }
  fi
  if [[ $member == *' voter started '* ]] && [ -d "$data/member" ]; then
    echo 'This host is already a voting etcd member, so it is not reset. Starting any stopped services'
    mv -n $waiting/*.yaml /etc/kubernetes/manifests/ 2>/dev/null || true
    systemctl start containerd kubelet
    exit 0
  fi
  echo 'Cleaning up after an incomplete join'
  # the member itself, if there is one, is removed by the next step, with certificates made anew; until that has seen
  # that it does not vote, its data is only put aside
  kubeadm reset --force --skip-phases=remove-etcd-member 2>&1 | uncoloured
  clear_pod_network
  # what a restore of etcd kept, of a cluster that this host leaves
  rm -rf "$data/slipway-before" "$data/slipway-new"
  if [ -d "$data/member" ]; then
    # the folder itself stays: it may be a file system of its own
    rm -rf "$data.slipway"
    mkdir -p "$data.slipway"
    mv "$data/member" "$data.slipway/"
  fi
fi
mark $begun
empty_etcd_folder "$data"
# check-etcd waits for every member, also for that of a host that was installed anew, which only the next step takes out
kubeadm join --config $config --skip-phases=check-etcd,kubelet-start,etcd-join,kubelet-wait-bootstrap,control-plane-join,wait-control-plane 2>&1 | uncoloured
rm -f $waiting/*.yaml
mv /etc/kubernetes/manifests/kube-*.yaml $waiting/
# a Node object outlives a host that is installed anew: this one joins as a new node. Its pods go with it, or kubeadm would ask their etcd
kubectl delete node "$name" --ignore-not-found
kubectl -n kube-system delete pods -l tier=control-plane --field-selector spec.nodeName="$name" --force --grace-period=0 >/dev/null 2>&1 || true
kubeadm join phase kubelet-start --config $config 2>&1 | uncoloured
