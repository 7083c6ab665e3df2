#!/bin/bash
# Prints the status of the etcd members before a snapshot.
. lib/runbook/kubernetes/etcd-snapshot/member.sh

for address in $addresses; do etcd_votes "$address" || true; done
member=$(member_to_ask)
etcd_votes "$member" > /dev/null || echo 'etcd has no quorum: the snapshot may be missing the last writes before quorum was lost'
