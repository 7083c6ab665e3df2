#!/bin/bash
# SQL expressions about one member, shared by the keeper and the recovery.
# shellcheck disable=SC2034
# applied transactions, and those that are only in the relay log
transactions="REPLACE(GTID_SUBTRACT(CONCAT(@@gtid_executed, ',', IFNULL((SELECT received_transaction_set FROM performance_schema.replication_connection_status
  WHERE channel_name = 'group_replication_applier'), '')), ''), '\n', '')"
# majority, minority or outside. A member that is still catching up counts as minority: its transactions aren't the group's yet.
membership="(SELECT CASE WHEN SUM(member_id = @@server_uuid AND member_state = 'ONLINE') > 0 AND SUM(member_state IN ('ONLINE', 'RECOVERING')) * 2 > COUNT(*) THEN 'majority'
  WHEN SUM(member_id = @@server_uuid AND member_state IN ('ONLINE', 'RECOVERING')) > 0 THEN 'minority' ELSE 'outside' END
  FROM performance_schema.replication_group_members)"
# A GTID with this prefix marks a forced recovery (docs/develop/decisions/010-mysql-group.md).
marker_prefix=00000000-0000-
