#!/bin/bash
# Starts what the restore stopped, in the opposite order.
. lib/operations/restore-mysql/workload.sh
. lib/operations/restore-mysql/rainbond.sh

rainbond_starts() { # operator or writers
  local workload
  for workload in $(rainbond_workloads "$1"); do resume rbd-system "$workload"; done
  for workload in $(rainbond_workloads "$1"); do
    # A workload that was unhealthy before the restore must not block it.
    kubectl -n rbd-system rollout status "$workload" --timeout=300s || echo "${workload#*/} is not ready yet: see the cluster page for details"
  done
}
rainbond_starts writers
rainbond_starts operator
