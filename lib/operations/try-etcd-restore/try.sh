#!/bin/bash
# Restores a snapshot into a temporary etcd that only local root can access, and checks for essential objects. It runs at the lowest CPU and
# I/O priority and without fsync, to protect the cluster's etcd.
: "${sealed?the snapshot, as the console keeps it}"
: "${secrets?the folder with its password}"
: "${bytes?of the open snapshot}"
: "${revision?the least that the snapshot must have}"
. lib/operations/restore-etcd/temporary-etcd.sh

away() {
  stop_temporary_etcd
  rm -rf "$trial" "$secrets"
}
trap away EXIT
trap 'exit 1' TERM INT HUP
renice -n 19 -p $$ > /dev/null
ionice -c 3 -p $$ || true
export GOMAXPROCS=1
chmod 0700 "$trial"
rm -rf "$trial/data"

# Space for the decrypted snapshot and the restored data.
needed=$((2 * bytes / 1048576 + 1024)) free=$(df -m --output=avail "$trial" | tail -n 1 | tr -d ' ')
[ "$free" -ge "$needed" ] || { echo "$trial has $free MB free, but the test restore requires $needed MB. Free up space, so that the test cannot fill the disk that the cluster's etcd uses" >&2; exit 1; }
etcdutl_to "$trial/etcdutl"
etcd_program_to etcd "$trial/etcd"

choose_ports

open=$(mktemp "$trial/open-XXXXXX")
exec 3<> "$open"
rm -f "$open"
openssl enc -d -aes-256-ctr -md sha256 -pass "file:$secrets/password" -in "$sealed" 2> /dev/null >&3 ||
  { echo 'Could not decrypt the snapshot on this host' >&2; exit 1; }
rm -f "$sealed"
"$trial/etcdutl" snapshot restore /proc/self/fd/3 --data-dir "$trial/data" --name trial --initial-cluster "trial=$peer" \
  --initial-advertise-peer-urls "$peer" --initial-cluster-token slipway-trial 2>&1 | { grep -i 'error\|restored' || true; }
exec 3>&-
[ -d "$trial/data/member/snap" ] || { echo 'etcdutl did not create a data directory from the snapshot' >&2; exit 1; }

start_temporary_etcd
ask() { # START END: counts the keys in the range, excluding END
  curl -sSf -m 60 --noproxy '*' --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key -X POST \
    -d "{\"key\":\"$(printf %s "$1" | base64 -w 0)\",\"range_end\":\"$(printf %s "$2" | base64 -w 0)\",\"count_only\":true}" "$own/v3/kv/range"
}
number() { grep -o "\"$1\":\"[0-9]*\"" <<< "$answer" | head -n 1 | cut -d'"' -f4; } # NAME
for _ in $(seq 120); do
  if answer=$(ask /registry/ /registry0 2> "$trial/said"); then break; fi
  kill -0 "$etcd" 2> /dev/null || break
  sleep 1
done
[ -n "$answer" ] || { echo 'The test etcd started from the snapshot did not respond:' >&2; tail -n 5 "$trial/said" "$trial/log" >&2; exit 1; }

keys=$(number count) found=$(number revision)
[ "${keys:-0}" -gt 0 ] || { echo 'The snapshot contains no Kubernetes keys' >&2; exit 1; }
[ "$found" -ge "$revision" ] || { echo "The snapshot is at revision $found, expected at least $revision, the etcd revision before the snapshot was taken" >&2; exit 1; }
for object in namespaces/kube-system configmaps/kube-system/kubeadm-config services/specs/default/kubernetes; do
  answer=$(ask "/registry/$object" "/registry/$object ")
  [ "$(number count)" = 1 ] || { echo "The snapshot is missing $object, which every kubeadm cluster has" >&2; exit 1; }
done
answer=$(ask /registry/minions/ /registry/minions0)
nodes=$(number count)
[ "${nodes:-0}" -gt 0 ] || { echo 'The snapshot contains no nodes' >&2; exit 1; }
echo "Started a test etcd from the snapshot: revision $found, $keys keys, $nodes nodes"
