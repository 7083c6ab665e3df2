#!/bin/bash
# Checks that no Rainbond component can reach MySQL.
. lib/operations/restore-mysql/workload.sh
. lib/operations/restore-mysql/rainbond.sh

for workload in $(rainbond_workloads operator; rainbond_workloads writers); do halted rbd-system "$workload" >&2 || exit 1; done
halted slipway-database daemonset.apps/mysql-proxy >&2 || exit 1
echo 'The Rainbond components that write to MySQL and the MySQL proxies are stopped'
