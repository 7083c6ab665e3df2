#!/bin/bash
# Common code of the keeper sidecars. `mine STATEMENTS [SECONDS]` queries the local MySQL, and `ask ADDRESS STATEMENTS` a peer. `said` is
# the status folder that role.sh reads.
# shellcheck disable=SC2034
set -u
# PID 1 ignores signals that have no handler.
trap 'exit 0' TERM
said=/run/role
account=/run/mysqld/replication.cnf
(umask 077 && printf '[client]\nuser=replication\npassword=%s\nconnect-timeout=2\n' "${REPLICATION_PASSWORD:0:32}" > $account)
mine() { timeout "${2:-20}" mysql --no-defaults -S /run/mysqld/mysqld.sock -u root -N -e "$1"; }
ask() { timeout 5 mysql --defaults-file=$account --ssl-mode=REQUIRED -h "$1" -P "$MYSQL_PORT" -N -e "$2" 2> /dev/null; }
