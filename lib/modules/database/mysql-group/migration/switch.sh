#!/bin/bash
# Points Rainbond at the group, and stops rbd-db so that nothing writes to the old data. The chart gets the same values later in the install.
: "${patch?file with the databases for RainbondCluster}"
. lib/modules/database/mysql-group/migration/state.sh
. lib/operations/restore-mysql/workload.sh
. lib/operations/restore-mysql/rainbond.sh
. lib/runbook/wait-for.sh

state=$(migration_state)
[ "$state" != none ] || exit 0
operator=$(rainbond_workloads operator)
writers=$(rainbond_workloads writers)
if [ "$state" = built-in ]; then
  outdated() { echo 'The copy may be outdated, so Rainbond stays on rbd-db. Run the install again to repeat the copy' >&2; exit 1; }
  [ "$(progress)" = copied ] || outdated
  for workload in $operator $writers; do halted rbd-system "$workload" || outdated; done
  # The chart may drop the component rbd-db, and Kubernetes then deletes what it owns.
  objects=$(kubectl -n rbd-system get persistentvolumeclaims,secrets -o name)
  for object in $objects; do
    case $object in
      secret/rbd-db | persistentvolumeclaim/*rbd-db*) kubectl -n rbd-system patch "$object" --type merge -p '{"metadata":{"ownerReferences":null}}' ;;
    esac
  done
  kubectl -n rbd-system patch rainbondclusters.rainbond.io rainbondcluster --type merge --patch-file "$patch"
fi

uses_group() { # WORKLOAD
  local template
  template=$(kubectl -n rbd-system get "$1" -o 'jsonpath={.spec.template}') || return 1
  [[ $template != *rbd-db-rw* ]] || { echo "${1#*/} is still configured for rbd-db"; return 1; }
}
old=$(kubectl -n rbd-system get statefulset rbd-db --ignore-not-found -o name)
[ -z "$old" ] || kubectl -n rbd-system scale "$old" --replicas=0
for workload in $operator; do resume rbd-system "$workload"; done
for workload in $writers; do
  wait_for 600 'the Rainbond operator' uses_group "$workload"
  resume rbd-system "$workload"
done
kubectl annotate namespace slipway-database slipway.io/migrating-
echo 'The old data remains on the rbd-db volume for a rollback'
