#!/bin/bash
# Says how the members of etcd are, before one of them is asked for a snapshot.
. lib/runbook/kubernetes/etcd-snapshot/member.sh

for address in $addresses; do etcd_votes "$address" || true; done
member=$(member_to_ask)
etcd_votes "$member" > /dev/null || echo 'etcd has no quorum: the snapshot may be missing the last writes before quorum was lost'
