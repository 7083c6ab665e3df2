#!/bin/bash
# Waits until all survivors are in one group, and each host's proxy leads to its primary.
: "${nodes?the survivors}"
. lib/modules/database/mysql-group/member-pods.sh
. lib/runbook/wait-for.sh

recovered() {
  local node pod address primary first='' reached
  address=$(kubectl -n slipway-database get service mysql -o 'jsonpath={.spec.clusterIP}') || return 1
  for node in $nodes; do
    pod=$(pod_on "$node") || return 1
    primary=$(query "$pod" "SELECT member_host FROM performance_schema.replication_group_members WHERE member_role = 'PRIMARY' AND member_state = 'ONLINE'
      AND @@server_uuid IN (SELECT member_id FROM performance_schema.replication_group_members WHERE member_state = 'ONLINE')") || return 1
    [ -n "$primary" ] || { echo "$node is not in the group: $(kubectl -n slipway-database logs "$pod" -c keeper --tail=1)"; return 1; }
    [ "$primary" = "${first:=$primary}" ] || { echo "$node reports $primary as the primary, expected $first"; return 1; }
    [ -z "$restoring" ] || continue
    reached=$(in_keeper 15 "$pod" mysql --defaults-file=/run/mysqld/replication.cnf --ssl-mode=REQUIRED -h "$address" -P 3306 -N -e 'SELECT @@super_read_only') || return 1
    [ "$reached" = 0 ] || { echo "The proxy on $node does not route to a writable member"; return 1; }
  done
}
# an unfinished restore keeps the proxies stopped
restoring=$(kubectl -n slipway-database get daemonset mysql-proxy -o 'jsonpath={.spec.template.spec.nodeSelector.slipway\.io/halted}')
wait_for 1800 'the MySQL group' recovered
echo "The MySQL group is running on ${nodes// /, }"
