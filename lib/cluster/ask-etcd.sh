#!/bin/bash
# Prints the etcd members and their voting status. Read-only; runs on a control plane.
: "${certificates?the folder with the certificates of etcd}"
: "${addresses?of the planned members, separated by spaces}"

export LC_ALL=C
code=0
curl -s --noproxy '*' -o /dev/null -m 5 --cacert "$certificates"/ca.crt --cert "$certificates"/healthcheck-client.crt --key "$certificates"/healthcheck-client.key \
  "https://${addresses%% *}:2379/version" || code=$?
# These exit codes mean that curl or the certificates are missing, not that etcd is down.
case $code in 26 | 58 | 77 | 127) echo "curl exited with code $code: the etcd certificates are missing from $certificates, or curl is not installed" >&2; exit 42 ;; esac
. lib/runbook/kubernetes/etcd.sh
ask() {
  local said
  if said=$(etcd_votes "$1"); then echo "votes $1"; else echo "silent $1 $said"; fi
}
for address in $addresses; do ask "$address" & done
wait
# Without quorum, etcd can't list its members, so the plan's addresses are used.
for address in $addresses; do
  members=$(etcd_members "$address") || continue
  printf '%s\n' "$members" | while read -r id role started url; do echo "member $role $url"; done
  break
done
