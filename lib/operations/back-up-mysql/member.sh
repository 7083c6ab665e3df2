#!/bin/bash
# `member_to_copy` prints the pod to back up: a secondary, to spare the primary; else the primary, as always of a pair, whose replica may lag.
# When no server writes, it is the read-only one with the most transactions.
. lib/modules/database/mysql.sh

member_to_copy() {
  local pod role writer='' answering='' newest='' gtids=''
  for pod in $(pods); do
    role=$(sql "$pod" 2> /dev/null <<< "SELECT member_role FROM performance_schema.replication_group_members WHERE member_id = @@server_uuid AND member_state = 'ONLINE'") || continue
    case $role in SECONDARY) echo "$pod"; return 0 ;; PRIMARY) writer=$pod ;; esac
    answering+=" $pod"
  done
  [ -z "$writer" ] || { echo "$writer"; return 0; }
  for pod in $answering; do
    [ "$(sql "$pod" <<< 'SELECT @@super_read_only')" != 0 ] || { echo "$pod"; return 0; }
    [ "$(sql "$pod" <<< "SELECT GTID_SUBSET('$gtids', @@gtid_executed)")" = 1 ] || continue
    gtids=$(sql "$pod" <<< "SELECT REPLACE(@@gtid_executed, '\n', '')") || return 1
    newest=$pod
  done
  [ -n "$newest" ] || { echo 'No MySQL server is responding, so no backup can be created' >&2; return 1; }
  echo "$newest"
}
