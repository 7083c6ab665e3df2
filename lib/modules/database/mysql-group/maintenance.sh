#!/bin/bash
# `demote` moves the primary off a node and makes its member the last choice in elections, also after a restart; `restore_weight` undoes the latter.
# The member stays in the group, so another one may fail for as long as this host runs.
: "${node?that is in maintenance}"
. lib/modules/database/mysql-group/member-pods.sh
. lib/runbook/wait-for.sh

online="performance_schema.replication_group_members WHERE member_state = 'ONLINE'"

# Asks the other members, because a broken MySQL may be the reason for the maintenance.
demoted() {
  local pods host pod
  pods=$(member_pods) || return 1
  [[ $'\n'$pods == *$'\n'"$node "* ]] || { echo "MySQL is not running on $node"; return; }
  while read -r host _ pod; do
    if [ "$host" != "$node" ] && [ "$(query "$pod" 'SELECT @@super_read_only')" = 0 ]; then echo "The MySQL primary is on $host"; return; fi
  done <<< "$pods"
  echo 'No other MySQL member is the primary'
  return 1
}
lower_weight() {
  local pod
  pod=$(pod_on "$node") && query "$pod" 'SET PERSIST group_replication_member_weight = 0'
}
# MySQL also refuses a switch while a member is unreachable or recovering. Leaving then could cost the group its majority.
leave_group() { # POD
  [ "$(query "$1" "SELECT COUNT(*) >= 3 AND MIN(member_state = 'ONLINE') FROM performance_schema.replication_group_members")" = 1 ] ||
    { echo 'Another MySQL member is not online, so the primary stays in the group'; return 1; }
  query "$1" 'STOP GROUP_REPLICATION' 120
}
move_primary() {
  local pod successor
  ! demoted > /dev/null || return 0
  pod=$(pod_on "$node") || return 1
  [ "$(query "$pod" 'SELECT @@super_read_only')" = 0 ] || { echo 'The group is electing a primary'; return 1; }
  # The primary must have the group's lowest version.
  successor=$(query "$pod" "SELECT member_id FROM $online AND member_id <> @@server_uuid ORDER BY INET_ATON(member_version), member_id LIMIT 1") || return 1
  [ -n "$successor" ] || { echo 'No other MySQL member is online'; return 1; }
  # Open transactions get 10 seconds to finish. If MySQL refuses the successor, leaving the group forces an election, and the keeper rejoins.
  query "$pod" "SELECT group_replication_set_as_primary('$successor', 10)" 120 || demoted || leave_group "$pod" || return 1
  demoted
}
demote() {
  wait_for 20 "MySQL on $node" lower_weight || echo "MySQL on $node doesn't respond, so its election weight is unchanged"
  wait_for 240 'another MySQL member to become the primary' move_primary
}

restore_weight() {
  local pod
  pod=$(pod_on "$node") || return 1
  query "$pod" 'SET GLOBAL group_replication_member_weight = DEFAULT; RESET PERSIST IF EXISTS group_replication_member_weight'
}
weight_restored() {
  local pod weight
  pod=$(pod_on "$node") && weight=$(query "$pod" 'SELECT @@group_replication_member_weight') || return 1
  echo "MySQL on $node has the election weight $weight"
  [ "$weight" != 0 ]
}
