#!/bin/bash
# Makes the local MySQL the primary or a replica. A replicated row records the primary's UUID and a term; the higher term wins. Only a user
# can request a switch (docs/develop/decisions/012-mysql-pair.md).
# HOST_IP: the host's address. MEMBERS: both addresses. Also reads MYSQL_PORT and REPLICATION_PASSWORD.
: "${waits?1 where a commit waits for the replica, else 0}"
. lib/modules/database/keeping.sh
folder=/var/lib/mysql
for each in $MEMBERS; do [ "$each" = "$HOST_IP" ] || peer=$each; done
login="SOURCE_USER = 'replication', SOURCE_PASSWORD = '${REPLICATION_PASSWORD:0:32}'"
received="IFNULL((SELECT received_transaction_set FROM performance_schema.replication_connection_status WHERE channel_name = ''), '')"
facts="SELECT @@server_uuid, @@read_only = 0, IFNULL(term, 0), IFNULL(writer, '-'), IFNULL(alone, 0),
  (SELECT COUNT(*) FROM performance_schema.replication_connection_status io JOIN performance_schema.replication_applier_status applier USING (channel_name)
    WHERE io.service_state = 'ON' AND applier.service_state = 'ON'),
  REPLACE(CONCAT(@@gtid_executed, ',', $received), '\n', '') FROM (SELECT 1) one LEFT JOIN mysql.slipway_pair ON TRUE"

mark() { if [ "$2" = 1 ]; then touch "$said/$1"; else rm -f "$said/$1"; fi; }
# STATE TEXT: writes to the log, and to the state file that runs read.
tell() {
  [ "$*" != "${told:-}" ] || return 0
  told=$*
  echo "$told"
  echo "$told" > $folder/state.new && mv $folder/state.new $folder/state
}
# Both are false if the query fails, so a timeout alone never triggers a change.
holds() { [ "$(mine "SELECT $1")" = 1 ]; }
fails() { [ "$(mine "SELECT $1")" = 0 ]; }
# STATEMENTS SECONDS: uses stdin, so that passwords don't appear in the process list.
quietly() { printf '%s\n' "$1" | timeout "$2" mysql --no-defaults -S /run/mysqld/mysqld.sock -u root; }
lacks_nothing() { holds "GTID_SUBSET('$their_set', '$set')"; }
# WRITER ALONE. The term is at least the current time, so the later of two switches during a network partition wins.
decide() { echo "REPLACE INTO mysql.slipway_pair VALUES (1, GREATEST($term + 1, ${their_term:-0} + 1, UNIX_TIMESTAMP()), '$1', $2)"; }

# Apply the relay log before accepting writes: its transactions may have been acknowledged.
leave_source() {
  ! fails 'COUNT(*) FROM performance_schema.replication_connection_configuration' || return 0
  [ "$(mine "STOP REPLICA IO_THREAD; START REPLICA SQL_THREAD; SET @all = $received; SELECT WAIT_FOR_EXECUTED_GTID_SET(@all, 600)" 630)" = 0 ] &&
    mine 'STOP REPLICA; RESET REPLICA ALL'
}

write() {
  local waiting=$((waits && !alone))
  if [ "$open" = 0 ]; then
    if [ -z "$them" ] && [ "$alone" = 0 ]; then tell "waits for $peer, which may have taken over"; return; fi
    if [ -n "$them" ] && { [ "$their_open" = 1 ] || ! lacks_nothing; }; then tell "waits: $peer writes, or has transactions that this one lacks"; return; fi
    leave_source && mine "SET GLOBAL rpl_semi_sync_source_enabled = $waiting; SET GLOBAL read_only = OFF" || return
  fi
  mark primary 1
  if [ "$alone" = 1 ] && [ "$their_follows" = 1 ] && [ "$their_term" = "$term" ] && holds "GTID_SUBSET('$set', '$their_set')"; then
    mine "SET GLOBAL rpl_semi_sync_source_enabled = $waits; UPDATE mysql.slipway_pair SET alone = 0" 3
    return
  fi
  holds "@@rpl_semi_sync_source_enabled = $waiting" || mine "SET GLOBAL rpl_semi_sync_source_enabled = $waiting"
  if [ "$waiting" = 1 ] && [ "$their_follows" != 1 ]; then tell "holds commits back until $peer follows"; return; fi
  well=1
  if [ "$alone" = 1 ]; then tell "writes without $peer"; else tell "writes for both"; fi
}

follow() {
  if [ -z "$them" ]; then tell "reads only, and $peer does not answer"; return; fi
  if [ "$their_term" = 0 ] && [ "$term" = 0 ]; then tell 'new like the other one'; return; fi
  if [ "$their_term" -lt "$term" ]; then tell "reads only, and $peer is behind"; return; fi
  # Ignore the peer's own transactions: a replica can apply one just before its source commits it.
  local contained=1
  [ "$their_term" = "$term" ] || contained=$(mine "SELECT GTID_SUBSET('$set', '$their_set,$them:1-9223372036854775806')") || return
  if [ "$contained" = 0 ]; then
    tell "diverged from $peer: its data are kept in set-aside, and it begins anew"
    touch $folder/diverged
    mine SHUTDOWN
    return
  fi
  if [ "$follows" = 0 ]; then
    local purged
    purged=$(ask "$peer" "SELECT REPLACE(@@gtid_purged, '\n', '')") || return
    if fails "GTID_SUBSET('$purged', '$set')"; then
      tell "copies all data of $peer, whose logs no longer reach back"
      # CLONE shuts MySQL down, and the kubelet restarts the container.
      quietly "STOP REPLICA; SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$peer:$MYSQL_PORT';
        CLONE INSTANCE FROM replication@'$peer':$MYSQL_PORT IDENTIFIED BY '${REPLICATION_PASSWORD:0:32}' REQUIRE SSL" 86400
      mine 'SET GLOBAL super_read_only = ON'
      return
    fi
    # Only if the source differs, because changing it discards the relay log.
    ! fails "COUNT(*) FROM performance_schema.replication_connection_configuration WHERE host = '$peer'" ||
      quietly "STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$peer', SOURCE_PORT = $MYSQL_PORT, $login, SOURCE_SSL = 1, SOURCE_AUTO_POSITION = 1,
        SOURCE_CONNECT_RETRY = 2, SOURCE_RETRY_COUNT = 0, SOURCE_HEARTBEAT_PERIOD = 2" 20
    tell "connects to $peer $(mine "SELECT last_error_message FROM performance_schema.replication_connection_status UNION
      SELECT last_error_message FROM performance_schema.replication_applier_status_by_coordinator")"
    mine 'SET GLOBAL rpl_semi_sync_source_enabled = OFF; START REPLICA'
  elif [ "$their_writer" != "$them" ]; then tell "reads only, like $peer: one of them has to be made the primary"
  elif [ "$their_open" = 0 ] || [ "$their_term" != "$term" ] || [ "$alone" = 1 ]; then tell "catches up with $peer"
  else
    well=1
    tell "follows $peer"
  fi
}

# Executes a request, or prints the reason for refusing it.
obey() {
  case $1 in
    hand-over)
      [ "$writer" = "$me" ] || return 0
      [ "$their_follows" = 1 ] && [ "$alone" = 0 ] || { echo "$peer does not follow, or has not caught up"; return 1; }
      mark primary 0
      # The row is the last transaction, so the peer becomes writable only after applying all earlier ones.
      mine "SET lock_wait_timeout = 20; SET GLOBAL read_only = ON; $(decide "$them" 0); SET GLOBAL super_read_only = ON" 30 2>&1
      ;;
    begin | lead)
      [ "$1" = lead ] || [ "$term $their_term" = '0 0' ] || return 0
      [ "$writer $open $their_follows" != "$me 1 1" ] || return 0
      [ "$their_open" != 1 ] || { echo "$peer still writes"; return 1; }
      [ -z "$them" ] || lacks_nothing || { echo "$peer has transactions that this one lacks"; return 1; }
      [ -n "$them" ] || [ "$term" != 0 ] || { echo 'this one has no data'; return 1; }
      leave_source 2>&1 || { echo 'what it has received is not applied yet'; return 1; }
      mine "SET GLOBAL rpl_semi_sync_source_enabled = OFF; SET GLOBAL super_read_only = OFF; $(decide "$me" 1)" 2>&1
      ;;
  esac
}

round() {
  read -r me open term writer alone follows set <<< "$(mine "$facts" 2> /dev/null)"
  if [ -z "$me" ]; then mark primary 0; tell 'silent: MySQL does not answer'; return; fi
  mark primary "$open"
  read -r them their_open their_term their_writer _ their_follows their_set <<< "$(ask "$peer" "$facts")"
  local leads=0
  if [ "$writer" = "$me" ] && [ "${their_term:-0}" -le "$term" ]; then leads=1; fi
  if [ "$open" = 1 ] && [ $leads = 0 ]; then
    mark primary 0
    tell "stops: $peer has taken over"
    # Disconnect clients first, so that unreplicated commits aren't acknowledged. Then disable semisync, which would block the shutdown.
    mine 'SET GLOBAL offline_mode = ON; SET GLOBAL rpl_semi_sync_source_enabled = OFF; SHUTDOWN'
  elif [ -e $folder/order ]; then
    local order why age=$(($(date +%s) - $(stat -c %Y $folder/order)))
    order=$(cat $folder/order)
    rm -f $folder/order
    # Ignore old requests: the state may have changed since.
    [ $age -lt 60 ] || return
    if why=$(obey "$order"); then echo obeyed; else echo "${why:-MySQL did not answer in time}"; fi > $folder/answer.new
    mv $folder/answer.new $folder/answer
  elif [ $leads = 1 ]; then write
  else follow
  fi
}
while sleep 1; do
  well=0
  round
  mark online $well
done
