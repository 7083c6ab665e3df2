#!/bin/bash
# Stops Rainbond's writers and copies rbd-db into the group. After a failure Rainbond runs on rbd-db again, and a retry copies everything anew.
: "${transfer?what runs beside the primary}"
. lib/modules/database/mysql.sh
. lib/modules/database/mysql-group/migration/state.sh
. lib/operations/restore-mysql/workload.sh
. lib/operations/restore-mysql/rainbond.sh
. lib/runbook/wait-for.sh

state=$(migration_state)
[ "$state" = built-in ] || { echo 'Rainbond does not use the built-in MySQL, so there is nothing to copy'; exit 0; }
wait_for 60 'a writable MySQL primary' primary
member=$(primary)
begun=$(progress)
tables=$(sql "$member" <<< "SELECT COUNT(*) FROM information_schema.tables WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')")
if [ -z "$begun" ] && [ "$tables" != 0 ]; then
  echo "Rainbond uses rbd-db, but the MySQL group already has $tables tables, which the migration could overwrite. Back up MySQL, drop those tables, and retry" >&2
  exit 1
fi
console=$(kubectl -n rbd-system get deployment rbd-app-ui --ignore-not-found -o 'jsonpath={.spec.template}')
if [[ -n $console && $console != *rbd-db-rw* ]]; then
  echo "The Rainbond console does not store its data in rbd-db, so that data would not be migrated. Move it into the 'console' database in rbd-db, and retry" >&2
  exit 1
fi
kubectl -n rbd-system wait --for=condition=Ready pod/rbd-db-0 --timeout=120s
address=$(kubectl -n rbd-system get pod rbd-db-0 -o 'jsonpath={.status.podIP}')
beside_primary() { # reach or copy
  # shellcheck disable=SC2016
  kubectl -n rbd-system exec rbd-db-0 -c rbd-db -- sh -c 'printf "%s\n" "$MYSQL_ROOT_PASSWORD"' |
    kubectl -n slipway-database exec -i "$member" -c keeper -- bash -c "$transfer" transfer "$address" "$1"
}
stop_writers() {
  local part workloads workload
  for part in operator writers; do
    workloads=$(rainbond_workloads $part) || return 1
    for workload in $workloads; do halt rbd-system "$workload" || return 1; done
    for workload in $workloads; do wait_for 180 "${workload#*/} to stop" halted rbd-system "$workload" || return 1; done
  done
}

beside_primary reach
kubectl annotate --overwrite namespace slipway-database slipway.io/migrating=copying
if ! { stop_writers && beside_primary copy; }; then
  for workload in $(rainbond_workloads writers; rainbond_workloads operator); do resume rbd-system "$workload"; done
  echo 'The data was not migrated. Rainbond is restarting on the built-in MySQL, which is unchanged' >&2
  exit 1
fi
kubectl annotate --overwrite namespace slipway-database slipway.io/migrating=copied
