#!/bin/bash
# Checks that all stopped Rainbond workloads have been resumed.
. lib/operations/restore-mysql/workload.sh
. lib/operations/restore-mysql/rainbond.sh

for workload in $(rainbond_workloads operator; rainbond_workloads writers); do
  described=$(kubectl -n rbd-system get "$workload" -o yaml) || exit 1
  case $described in *"$mark"*) echo "${workload#*/} is still stopped" >&2; exit 1 ;; esac
done
echo 'All stopped Rainbond workloads have been started again'
