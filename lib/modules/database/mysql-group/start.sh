#!/bin/bash
# Starts one member of the MySQL group; the keeper sidecar joins it. The first start initializes the database.
# HOST_IP: the host's address. REPLICATION_PASSWORD: the replication account's password.
set -eu
# MySQL limits replication passwords to 32 characters.
replication_password=${REPLICATION_PASSWORD:0:32}
folder=/var/lib/mysql
# the keeper found that the group was recovered without this member
if [ -e $folder/outdated ]; then
  [ ! -d $folder/data ] || mv $folder/data "$folder/set-aside-$(date -u +%Y%m%dT%H%M%SZ)"
  rm $folder/outdated
fi
. lib/modules/database/initialize.sh
# One statement per line. Each member creates the account locally, because replication depends on it.
(umask 077 && cat > /run/mysqld/accounts.sql) << SQL
SET GLOBAL super_read_only = OFF;
SET sql_log_bin = 0;
CREATE USER IF NOT EXISTS replication@'%' IDENTIFIED BY '$replication_password' REQUIRE SSL;
GRANT REPLICATION SLAVE, CONNECTION_ADMIN, BACKUP_ADMIN, GROUP_REPLICATION_STREAM ON *.* TO replication@'%';
GRANT SELECT ON performance_schema.* TO replication@'%';
SET sql_log_bin = 1;
CHANGE REPLICATION SOURCE TO SOURCE_USER = 'replication', SOURCE_PASSWORD = '$replication_password' FOR CHANNEL 'group_replication_recovery';
SET GLOBAL super_read_only = ON;
SQL
chown mysql: /run/mysqld/accounts.sql
IFS=. read -r a b c d <<< "$HOST_IP"
exec mysqld --defaults-file=/etc/slipway/my.cnf --init-file=/run/mysqld/accounts.sql --server-id=$(((a << 24) + (b << 16) + (c << 8) + d)) \
  --report-host="$HOST_IP" --loose-group-replication-local-address="$HOST_IP:$MYSQL_PORT"
