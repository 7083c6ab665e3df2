#!/bin/bash
# `database_is_whole`: every member on another node is online and reaches a majority. Members are asked directly: a pod's Ready condition outlasts a reboot.
: "${node?that is about to restart, or empty}"
. lib/modules/database/mysql.sh

database_is_whole() {
  local members pod host online
  members=$(kubectl -n slipway-database get pods -l app=mysql -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.nodeName}{"\n"}{end}') || return 1
  while read -r pod host; do
    if [ -z "$pod" ] || [ "${host:-unscheduled}" = "$node" ]; then continue; fi
    online=$(sql "$pod" 2> /dev/null <<< "SELECT SUM(member_state = 'ONLINE' AND member_id = @@server_uuid) AND 2 * SUM(member_state = 'ONLINE') > COUNT(*) FROM performance_schema.replication_group_members") || online=
    [ "$online" = 1 ] || { echo "MySQL on ${host:-$pod} is not an online member of the replication group"; return 1; }
  done <<< "$members"
}
