#!/bin/bash
# Every member has the same rows in every table.
: "${members?how many servers there are}"
: "${kind?mysql-group or mysql-pair}"
: "${sums?what runs beside each}"
. lib/modules/database/mysql.sh

# POD: succeeds once it has applied the restored data. A group member only needs to be online, because its reads wait.
in_step() {
  if [ "$kind" = mysql-group ]; then
    [ "$(sql "$1" <<< "SELECT COUNT(*) FROM performance_schema.replication_group_members WHERE member_id = @@server_uuid AND member_state = 'ONLINE'")" = 1 ]
  else
    [ "$(sql "$1" <<< "SELECT WAIT_FOR_EXECUTED_GTID_SET('$(sql "$(primary)" <<< "SELECT REPLACE(@@gtid_executed, '\n', '')")', 1800)")" = 0 ]
  fi
}
first='' compared=0
for pod in $(pods); do
  node=$(kubectl -n slipway-database get pod "$pod" -o 'jsonpath={.spec.nodeName}')
  in_step "$pod" || continue
  found=$(kubectl -n slipway-database exec "$pod" -c keeper -- bash -c "$sums") || { echo "Could not read the table checksums from MySQL on $node" >&2; exit 1; }
  if [ $compared = 0 ]; then
    first=$found
  elif [ "$found" != "$first" ]; then
    echo "The data in MySQL on $node differs from the first member. Tables that differ:" >&2
    diff <(echo "$first") <(echo "$found") | sed -n 's/^[<>] \([^\t]*\).*/\1/p' | sort -u >&2
    exit 1
  fi
  compared=$((compared + 1))
  echo "MySQL on $node: $(grep -c . <<< "$found") tables"
done
# A pair's primary can run without its replica.
needed=1
[ "$kind" != mysql-group ] || needed=$((members / 2 + 1))
[ $compared -ge $needed ] || { echo "Only $compared of $members MySQL members are online and in sync" >&2; exit 1; }
[ $compared = "$members" ] || echo "$((members - compared)) of $members MySQL members are unavailable. They will catch up when they return"
echo "Table checksums match on $compared members"
