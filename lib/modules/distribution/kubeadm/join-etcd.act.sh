#!/bin/bash
# The part of a control plane's join that must be one host at a time: the etcd member.
: "${data?the folder of etcd}"
. lib/modules/distribution/kubeadm/member.sh
. lib/modules/distribution/kubeadm/kubeadm.sh
. lib/modules/distribution/kubeadm/try-join.sh

config=/run/slipway/join-etcd/kubeadm.yaml said=/run/slipway/join-etcd/said
trap 'rm -f $said' EXIT
start_manifests() { mkdir -p /etc/kubernetes/manifests; mv /var/lib/slipway/manifests/*.yaml /etc/kubernetes/manifests/ 2>/dev/null || true; }
# Exits the script if this host is already a voting member.
make_way() {
  local member removed
  member=$(my_member) || { echo 'etcd is not responding on any other control plane, so nothing was changed' >&2; exit 1; }
  case $member in
    '') ;;
    *' voter started '*)
      if [ ! -d "$data/member" ] && [ -d "$data.slipway/member" ]; then
        mkdir -p "$data"
        mv "$data.slipway/member" "$data/"
        kubeadm join phase etcd-join --config $config 2>&1 | uncoloured
      fi
      if [ -d "$data/member" ]; then
        echo 'This host is already a voting etcd member'
        start_manifests
        systemctl start kubelet
        exit 0
      fi
      echo "This host was reinstalled: it is still listed in etcd, but has no data in $data" ;;
  esac
  if [ -n "$member" ]; then
    id=${member%% *}
    echo "Removing the old etcd member of this host: $member"
    rm -f /etc/kubernetes/manifests/etcd.yaml
    for peer in $peers; do
      if etcd_ask "$peer" cluster/member/remove "{\"ID\":\"$id\"}" >/dev/null; then removed=1; break; fi
    done
    [ "${removed:-}" = 1 ] || { echo "Could not remove the old etcd member: etcd refuses while too few of the other members are healthy. Start them first" >&2; exit 1; }
    # a container of the failed attempt may still write there
    for container in $(ctr -n k8s.io containers ls -q 'labels."io.kubernetes.container.name"==etcd' 2>/dev/null); do
      ctr -n k8s.io tasks kill -s KILL "$container" >/dev/null 2>&1 || true
    done
    rm -rf "${data:?}/member"
  fi
  rm -rf "$data.slipway"
  # Start the API server while etcd joins. It retries until etcd is available.
  start_manifests
}
# kubeadm tries the promotion once, with a 2 s timeout. A busy etcd may still complete it.
for attempt in 1 2 3; do
  make_way
  try_join $said phase etcd-join --config $config
  [ "$join_status" != 0 ] && [ $attempt != 3 ] && grep -q 'error.*: context deadline exceeded$' $said || exit "$join_status"
  echo 'kubeadm timed out waiting for etcd. Checking again in 10 s'
  sleep 10
done
