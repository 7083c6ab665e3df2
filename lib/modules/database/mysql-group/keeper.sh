#!/bin/bash
# Leads the MySQL beside it back into its group, and says each second whether it is the one that writes. When all hosts were off, the one that
# has most begins the group anew, and only when all have answered: the one that is missing may have what no other has.
# HOST_IP: the host's address; MEMBERS: those of all three; MYSQL_PORT
. lib/modules/database/keeping.sh
state="SELECT member_state, @@super_read_only = 0 AND member_role = 'PRIMARY' AND
  (SELECT SUM(member_state <> 'UNREACHABLE') * 2 > COUNT(*) FROM performance_schema.replication_group_members)
  FROM performance_schema.replication_group_members WHERE member_id IN (@@server_uuid, '')"
# what a member has applied, and what it has only received
has="SELECT REPLACE(CONCAT(@@gtid_executed, ',', IFNULL((SELECT received_transaction_set FROM performance_schema.replication_connection_status
  WHERE channel_name = 'group_replication_applier'), '')), '\n', '')"
decides="SELECT IFNULL(SUM(member_state = 'ONLINE') * 2 > COUNT(*), 0) FROM performance_schema.replication_group_members"

join_or_begin() {
  local have other theirs first=1
  have=$(mine "$has") || return
  for other in $MEMBERS; do
    [ "$other" != "$HOST_IP" ] || continue
    if [ "$(ask "$other" "$decides")" = 1 ]; then
      echo "joining the group of $other"
      mine 'STOP GROUP_REPLICATION; START GROUP_REPLICATION' 300
      return
    fi
    theirs=$(ask "$other" "$has") || { echo "waiting for $other, which may have what no other has"; first=; continue; }
    # one that has more begins, or of equals the one with the lowest address
    [ "$(mine "SELECT GTID_SUBSET('$theirs', '$have') AND (NOT GTID_SUBSET('$have', '$theirs') OR INET_ATON('$HOST_IP') < INET_ATON('$other'))")" = 1 ] || first=
  done
  [ -n "$first" ] || return 0
  echo "all have answered, and none has more than ${have%,}: beginning the group"
  mine 'STOP GROUP_REPLICATION; SET GLOBAL group_replication_bootstrap_group = ON; START GROUP_REPLICATION' 120
  # also when that failed: with it the next start would begin a second group
  mine 'SET GLOBAL group_replication_bootstrap_group = OFF'
}

while sleep 1; do
  read -r member writes <<< "$(mine "$state")"
  if [ "${writes:-0}" = 1 ]; then touch $said/primary; else rm -f $said/primary; fi
  if [ "${member:-}" = ONLINE ]; then touch $said/online; else rm -f $said/online; fi
  case ${member:-} in '' | ONLINE | RECOVERING | UNREACHABLE) ;; *) join_or_begin ;; esac
done
