#!/bin/bash
# Runs in a MySQL pod. Waits for pending transactions, then prints each table's name and checksum.
set -euo pipefail
options=(--no-defaults -S /run/mysqld/mysqld.sock -u root --default-character-set=utf8mb4)
# a SELECT of a real table waits until all is applied; one of information_schema doesn't
mysql "${options[@]}" -N -e "SET SESSION group_replication_consistency = 'BEFORE'; SELECT COUNT(*) FROM mysql.user" > /dev/null
tables=$(mysql "${options[@]}" -N --raw -e "SELECT CONCAT('CHECKSUM TABLE \`', REPLACE(table_schema, '\`', '\`\`'), '\`.\`', REPLACE(table_name, '\`', '\`\`'), '\`;') FROM information_schema.tables
  WHERE table_type = 'BASE TABLE' AND table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') ORDER BY table_schema, table_name")
mysql "${options[@]}" -N --raw <<< "$tables"
