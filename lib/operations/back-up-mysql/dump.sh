#!/bin/bash
# Runs in a MySQL pod. Streams a consistent, compressed dump of all databases and accounts, followed by its SHA-256 (32 bytes). Writes
# nothing to disk.
: "${end?the last line of the statements}"
set -euo pipefail
# Otherwise errors inside $( ) are ignored, and a truncated dump would get the completion marker.
shopt -s inherit_errexit
options=(--no-defaults -S /run/mysqld/mysqld.sock -u root --default-character-set=utf8mb4)
ask() { mysql "${options[@]}" -N --raw "$@"; }

# Wait until this member has applied all committed transactions, and block DDL, which would abort the dump.
coproc holder { ask --unbuffered 2>&1; }
cat >&"${holder[1]}" << 'SQL'
-- a member outside its group has nothing to wait for, and may refuse BEFORE
SET @consistency = (SELECT IF(COUNT(*), 'BEFORE', 'EVENTUAL') FROM performance_schema.replication_group_members WHERE member_id = @@server_uuid AND member_state = 'ONLINE');
SET SESSION lock_wait_timeout = 60, group_replication_consistency = @consistency;
-- a SELECT without a table would not wait for it
SELECT 'all is here' FROM mysql.user LIMIT 1;
SET SESSION group_replication_consistency = 'EVENTUAL';
LOCK INSTANCE FOR BACKUP;
SELECT 'held';
SQL
said=
while [ "$said" != held ]; do
  read -r said <&"${holder[0]}" || { echo 'Could not acquire the MySQL backup lock' >&2; exit 1; }
  case $said in ERROR*) echo "$said" >&2 ;; esac
done

accounts() {
  local names
  names=$(ask -e "SELECT CONCAT(QUOTE(user), '@', QUOTE(host)) FROM mysql.user WHERE user NOT LIKE 'mysql.%' AND user NOT IN ('root', 'replication') ORDER BY user, host")
  [ -n "$names" ] || return 0
  # Existing accounts keep their passwords, so that current clients still work after a restore.
  { echo 'SET SESSION print_identified_with_as_hex = ON;'; sed 's/.*/SHOW CREATE USER &;/' <<< "$names"; } | ask | sed 's/^CREATE USER /&IF NOT EXISTS /; s/$/;/'
  sed 's/.*/SHOW GRANTS FOR &;/' <<< "$names" | ask | sed 's/$/;/'
}
statements() {
  local databases
  databases=$(ask -e "SELECT schema_name FROM information_schema.schemata WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') ORDER BY schema_name")
  [ -n "$databases" ] || { echo 'This MySQL server has no databases to back up' >&2; return 1; }
  mapfile -t databases <<< "$databases"
  # Replicas report all events as disabled. The restored server must not inherit that.
  mysqldump "${options[@]}" --single-transaction --set-gtid-purged=OFF --no-tablespaces --routines --events --add-drop-database --skip-add-locks \
    --max-allowed-packet=1G --databases "${databases[@]}" |
    sed '/^\/\*!50106 CREATE\*\/ .* EVENT /s/ DISABLE ON \(REPLICA\|SLAVE\) / ENABLE /'
  accounts
  echo "$end"
}
exec 5>&1
sum=$({ statements | gzip -1 | tee /dev/fd/6 >&5; } 6> >(sha256sum))
printf '%b' "$(sed 's/ .*//; s/../\\x&/g' <<< "$sum")"
