#!/bin/bash
# Completes the restore on a dedicated etcd host by waiting until its member votes.
: "${own?the address of this host}"
. lib/operations/restore-etcd/places.sh
. lib/runbook/wait-for.sh
. lib/runbook/kubernetes/etcd.sh

wait_for 300 'this etcd member to join the quorum' etcd_votes "$own"
rm -f $home/unfinished
