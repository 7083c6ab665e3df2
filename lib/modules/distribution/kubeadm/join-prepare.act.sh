#!/bin/bash
# The phases of a control plane join that can run in parallel: preflight, certificates, kubeconfigs, manifests and kubelet. The manifests
# are staged outside their folder, so that the API server doesn't start before etcd.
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
  # The next step removes any old etcd member, using new certificates. The data is retained until that step confirms that the member doesn't
  # vote.
  kubeadm reset --force --skip-phases=remove-etcd-member 2>&1 | uncoloured
  clear_pod_network
  # Delete data left by an etcd restore of the previous cluster.
  rm -rf "$data/slipway-before" "$data/slipway-new"
  if [ -d "$data/member" ]; then
    # Move only the contents, because the folder may be a mount point.
    rm -rf "$data.slipway"
    mkdir -p "$data.slipway"
    mv "$data/member" "$data.slipway/"
  fi
fi
mark $begun
empty_etcd_folder "$data"
# Skip check-etcd: it would wait for a reinstalled host's old member, which the next step removes.
kubeadm join --config $config --skip-phases=check-etcd,kubelet-start,etcd-join,kubelet-wait-bootstrap,control-plane-join,wait-control-plane 2>&1 | uncoloured
rm -f $waiting/*.yaml
mv /etc/kubernetes/manifests/kube-*.yaml $waiting/
# Delete a reinstalled host's old Node and its pods. Otherwise kubeadm would query the old etcd pod.
kubectl delete node "$name" --ignore-not-found
kubectl -n kube-system delete pods -l tier=control-plane --field-selector spec.nodeName="$name" --force --grace-period=0 >/dev/null 2>&1 || true
kubeadm join phase kubelet-start --config $config 2>&1 | uncoloured
