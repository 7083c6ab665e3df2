#!/bin/bash
# Starts the group on one survivor; the keepers make the others join. Checks again what the review showed, since a retry may come much later.
: "${seed?the node whose data the group continues with}"
: "${followers?nodes that have nothing that it lacks}"
: "${diverged?nodes whose extra transactions are given up}"
: "${missing?addresses of the members that did not answer}"
. lib/operations/recover-mysql/survey.sh

changed() { echo "$1. No group was started: open Recover MySQL again if the database stays down" >&2; exit 1; }
still_missing() {
  local address answer
  for address in $missing; do
    # shellcheck disable=SC2016
    answer=$(in_keeper 30 "$seed_pod" bash -c 'timeout 5 mysql --defaults-file=/run/mysqld/replication.cnf --ssl-mode=REQUIRED -h "$0" -P "$MYSQL_PORT" -N -e "SELECT 1" 2> /dev/null || true' "$address")
    [ "$answer" != 1 ] || changed "The member at $address is reachable again"
  done
}

seen=$(survey)
echo "$seen"
if has_majority "$seen"; then echo 'The MySQL group has quorum again'; exit 0; fi
if [ -z "$missing$diverged" ]; then echo 'All members are reachable and their transactions are consistent, so the keeper containers will start the group automatically'; exit 0; fi
seed_pod=$(pod_on "$seed")
still_missing
for node in $seed $followers $diverged; do
  pod=$(pod_on "$node")
  # the keeper may be stopping it at this moment
  for try in {1..30}; do
    if query "$pod" 'STOP GROUP_REPLICATION' 300; then break; fi
    [ "$try" != 30 ] || changed "Could not stop Group Replication on $node"
    sleep 3
  done
done
newest=$(query "$seed_pod" "SELECT $transactions")
[ -n "$newest" ] || changed "MySQL on $seed has no transactions"
for node in $followers; do
  contained=$(query "$(pod_on "$node")" "SELECT GTID_SUBSET($transactions, '$newest')")
  [ "$contained" = 1 ] || changed "$node has transactions that $seed lacks"
done

# A GTID that is in no binary log. A member without it never has the most transactions, so it can't bootstrap, and it can only join by cloning.
random=$(< /proc/sys/kernel/random/uuid)
marker=$marker_prefix${random:${#marker_prefix}}:1
for node in $seed $followers; do query "$(pod_on "$node")" "SET GLOBAL gtid_purged = '+$marker'" 60; done
# A member that has just returned may have compared transactions before the marker was set.
still_missing

echo "Bootstrapping the group on $seed with GTID set $newest"
status=0
query "$seed_pod" 'SET GLOBAL group_replication_bootstrap_group = ON; START GROUP_REPLICATION' 300 || status=$?
query "$seed_pod" 'SET GLOBAL group_replication_bootstrap_group = OFF' 60
exit $status
