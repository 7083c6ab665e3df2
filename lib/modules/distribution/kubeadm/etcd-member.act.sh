#!/bin/bash
# Runs an etcd member on a dedicated host, with kubeadm's certificates and static pod under a standalone kubelet.
: "${name?this host}"
: "${address?its internal address}"
: "${peers?those of the other members, with blanks between}"
: "${planes?those of the control planes, with blanks between}"
: "${data?the folder of etcd}"
. lib/runbook/wait-for.sh
. lib/runbook/owner.sh
. lib/runbook/kubernetes/etcd.sh
. lib/modules/distribution/kubeadm/kubeadm.sh
. lib/modules/distribution/kubeadm/etcd-authority.sh

folder=/run/slipway/etcd-member begun=/var/lib/slipway/stamps/join-begun own=https://$address:2380
mkdir -p /var/lib/slipway/stamps
if [ -e /etc/kubernetes/pki ] || [ -n "$(ls -A /etc/kubernetes/manifests 2>/dev/null)" ]; then only_mine $begun; fi
if [ -e /etc/kubernetes/kubelet.conf ]; then
  echo "$name is already a Kubernetes node. Remove it from its cluster (kubeadm reset) before using it as a dedicated etcd host" >&2
  exit 1
fi
mark $begun

# Certificates come first, because querying the other members requires one.
etcd_authority /etc/kubernetes/pki/etcd $folder/authority
for certificate in etcd-server etcd-peer etcd-healthcheck-client; do
  kubeadm init phase certs $certificate --config $folder/kubeadm.yaml 2>&1 | uncoloured
done

# Find another voting member, if any.
voter=
for peer in $peers; do
  if etcd_votes "$peer" >/dev/null; then voter=$peer; break; fi
done
join() {
  local id members
  id=$(grep -o '"ID":"[0-9]*"' <<< "$known" | cut -d'"' -f4 || true)
  if [ -n "$id" ]; then
    echo "This host was reinstalled and is still listed in etcd. Removing its old member"
    etcd_ask "$voter" cluster/member/remove "{\"ID\":\"$id\"}" >/dev/null || { echo 'etcd refused to remove the old member: too few of the other members are healthy. Start them first' >&2; exit 1; }
  fi
  # etcd rejects a new member until all others have been connected for a few seconds.
  added() { etcd_ask "$voter" cluster/member/add "{\"peerURLs\":[\"$own\"],\"isLearner\":true}" > $folder/added || { echo 'etcd does not accept a new member yet'; return 1; }; }
  wait_for 60 'the other etcd members' added
  members=$(tr '{' '\n' < $folder/added | sed -n 's/.*"name":"\([^"]*\)", *"peerURLs":\["\([^"]*\)".*/\1=\2/p' | sort -u | paste -sd,)
  sed -i "s|^\( *value: \).*$name=$own.*|\1$members,$name=$own|; s|^\( *value: \)new$|\1existing|" $folder/kubeadm.yaml
}
if [ ! -d "$data/member" ]; then
  if [ -n "$voter" ]; then
    known=$(etcd_ask "$voter" cluster/member/list '{}' | tr '{' '\n' | grep -F "\"$own\"" || true)
    # A named member without client URLs belongs to the initial cluster and hasn't started yet, so it needn't be added.
    if [[ $known != *'"name":"'[!\"]* || $known == *'"clientURLs":["'* ]]; then join; fi
  else
    for plane in $planes; do
      if timeout 2 bash -c ': < "/dev/tcp/$0/10250"' "$plane" 2>/dev/null; then
        echo "A cluster already exists on $plane, but this host has no etcd data and no other voting member is available. Start the other etcd hosts first" >&2
        exit 1
      fi
    done
  fi
  mkdir -p "$data"
  empty_etcd_folder "$data"
fi

kubeadm init phase etcd local --config $folder/kubeadm.yaml 2>&1 | uncoloured
mkdir -p /var/lib/kubelet
install -m 0644 $folder/kubelet.yaml /var/lib/kubelet/config.yaml
install -m 0644 $folder/flags.env /var/lib/kubelet/kubeadm-flags.env
systemctl restart kubelet

# A learner doesn't vote, so it can't break quorum while it catches up.
if [ -n "$voter" ]; then
  learner=$(etcd_members "$voter" | awk -v url="$own" '$2 == "learner" && $4 == url { print $1 }')
  promoted() { etcd_ask "$voter" cluster/member/promote "{\"ID\":\"$learner\"}" >/dev/null || { echo 'the learner is still catching up'; return 1; }; }
  [ -z "$learner" ] || wait_for 240 "promotion of the etcd member on $name" promoted
fi
