#!/bin/bash
# Starts the control plane's components again, when etcd has a quorum.
: "${own?the address of this host}"
: "${member?the address of a member of etcd: its own, where it has one}"
. lib/operations/restore-etcd/places.sh
. lib/runbook/wait-for.sh
. lib/runbook/kubernetes/api-ready.sh
. lib/runbook/kubernetes/etcd.sh

wait_for 300 'etcd quorum' etcd_votes "$member"
start_component kube-apiserver
wait_for 300 'the API server' api_ready "$own:6443"
start_component kube-controller-manager
start_component kube-scheduler
systemctl restart kubelet
rm -f $home/unfinished
