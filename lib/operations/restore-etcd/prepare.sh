#!/bin/bash
# Restores the snapshot into a new data folder while the cluster still runs, so that an unusable snapshot causes no downtime.
: "${name?of this member}"
: "${address?of this host}"
: "${members?NAME=https://ADDRESS:2380 of all members, with commas between}"
: "${others?addresses of control planes that are lost, with spaces between}"
: "${sealed?the snapshot, as the console keeps it}"
: "${secrets?the folder with its password and the token of the new cluster}"
. lib/operations/restore-etcd/etcdutl.sh

for other in $others; do
  for port in 2379 2380 6443; do
    if timeout 3 bash -c "exec 3<> /dev/tcp/$other/$port" 2> /dev/null; then
      echo "$other is still listening on port $port, so a restore would leave two clusters accepting writes (split brain). Power off that host, or restore on all control planes" >&2
      exit 1
    fi
  done
done
data=$(etcd_data)
(umask 077; mkdir -p $home)
rm -rf "$data/slipway-new" $home/etcdutl
etcdutl_to $home/etcdutl
# Unlink the decrypted snapshot immediately, so that it disappears however the script exits.
open=$(mktemp "$data/slipway-XXXXXX")
exec 3<> "$open"
rm -f "$open"
openssl enc -d -aes-256-ctr -md sha256 -pass "file:$secrets/password" -in "$sealed" 2> /dev/null >&3 ||
  { echo "Could not decrypt the snapshot on this host. Free space in $data: $(df -h --output=avail "$data" | tail -n 1)" >&2; exit 1; }
# etcdutl verifies the checksum. Bumping the revision makes controllers and kubelets discard their caches.
$home/etcdutl snapshot restore /proc/self/fd/3 --data-dir "$data/slipway-new" --name "$name" --initial-cluster "$members" \
  --initial-advertise-peer-urls "https://$address:2380" --initial-cluster-token "$(cat "$secrets/token")" --bump-revision 1000000000 --mark-compacted 2>&1 |
  { grep -i 'error\|restored' || true; }
[ -d "$data/slipway-new/member/snap" ] || { echo 'etcdutl did not create a data directory from the snapshot' >&2; exit 1; }
rm -f "$sealed" $home/etcdutl
