#!/bin/bash
# On a host of etcd's own nothing else starts: the restore is over there when its member votes.
: "${own?the address of this host}"
. lib/operations/restore-etcd/places.sh
. lib/runbook/wait-for.sh
. lib/runbook/kubernetes/etcd.sh

wait_for 300 'this etcd member to join the quorum' etcd_votes "$own"
rm -f $home/unfinished
