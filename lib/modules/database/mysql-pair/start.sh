#!/bin/bash
# Starts one server of a MySQL pair, read-only until the keeper sidecar promotes it. The first start initializes the database.
# HOST_IP: the host's address. REPLICATION_PASSWORD: the replication account's password.
set -eu
folder=/var/lib/mysql
# The keeper creates this file if the local data has transactions that the primary lacks.
if [ -e $folder/diverged ]; then
  if [ -d $folder/data ]; then
    rm -rf $folder/set-aside
    mv $folder/data $folder/set-aside
  fi
  rm $folder/diverged
fi
. lib/modules/database/initialize.sh
# One statement per line. Each server creates the account and the table locally; only the row is replicated.
(umask 077 && cat > /run/mysqld/accounts.sql) << SQL
SET GLOBAL super_read_only = OFF;
SET sql_log_bin = 0;
CREATE TABLE IF NOT EXISTS mysql.slipway_pair (id INT PRIMARY KEY, term BIGINT NOT NULL, writer CHAR(36) NOT NULL, alone BOOL NOT NULL);
CREATE USER IF NOT EXISTS replication@'%' IDENTIFIED BY '${REPLICATION_PASSWORD:0:32}' REQUIRE SSL;
GRANT REPLICATION SLAVE, BACKUP_ADMIN ON *.* TO replication@'%';
GRANT SELECT ON performance_schema.* TO replication@'%';
GRANT SELECT ON mysql.slipway_pair TO replication@'%';
SET sql_log_bin = 1;
SET GLOBAL super_read_only = ON;
SQL
chown mysql: /run/mysqld/accounts.sql
IFS=. read -r a b c d <<< "$HOST_IP"
exec mysqld --defaults-file=/etc/slipway/my.cnf --init-file=/run/mysqld/accounts.sql --server-id=$(((a << 24) + (b << 16) + (c << 8) + d)) --report-host="$HOST_IP"
