#!/bin/bash
# Removes the host's etcd member by ID, provided that the others have quorum.
: "${address?of the host}"
. lib/runbook/wait-for.sh
. lib/operations/remove-host/member.sh

member=$(member_of "$address") || { echo "$member" >&2; exit 1; }
if [ -z "$member" ]; then echo "etcd has no member at $address"; exit 0; fi
wait_for 60 'the other etcd members' others_vote "$address"
echo "Removing the etcd member $member"
etcd_ask "$own" cluster/member/remove "{\"ID\":\"${member%% *}\"}" > /dev/null || {
  echo 'etcd rejected the removal: it removes a member only while enough other members are healthy. Start the etcd hosts that are down, then retry' >&2
  exit 1
}
