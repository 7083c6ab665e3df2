#!/bin/bash
# `member_to_copy`: the pod of a member that only reads, so that the one that writes has no more to do; that one when no other is in the group, and of a pair,
# whose replica may lag behind.
. lib/modules/database/mysql.sh

member_to_copy() {
  local pod role writer=
  for pod in $(pods); do
    role=$(sql "$pod" 2> /dev/null <<< "SELECT member_role FROM performance_schema.replication_group_members WHERE member_id = @@server_uuid AND member_state = 'ONLINE'") || continue
    case $role in SECONDARY) echo "$pod"; return 0 ;; PRIMARY) writer=$pod ;; esac
  done
  [ -n "$writer" ] || writer=$(primary) || { echo 'No member of MySQL is in its group, and none writes: nothing can be backed up' >&2; return 1; }
  echo "$writer"
}
