#!/bin/bash
# Stops all MySQL writers: first the operator, which would restart the others, then Rainbond's components, then the proxies.
. lib/operations/restore-mysql/workload.sh
. lib/operations/restore-mysql/rainbond.sh
. lib/runbook/wait-for.sh

for part in operator writers; do
  workloads=$(rainbond_workloads $part)
  for workload in $workloads; do halt rbd-system "$workload"; done
  for workload in $workloads; do wait_for 180 "${workload#*/} to stop" halted rbd-system "$workload"; done
done
halt slipway-database daemonset.apps/mysql-proxy
wait_for 60 'the MySQL proxies to stop' halted slipway-database daemonset.apps/mysql-proxy
