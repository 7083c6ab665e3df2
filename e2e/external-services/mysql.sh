#!/bin/bash
# Runs the MySQL of the lab's image as a host service, with the default authentication and connection limit. Prepares it as the manual says.
: "${archive?the image, as an uncompressed docker save archive}"
: "${statements?SQL that creates the databases and the user}"
set -euo pipefail

root=/opt/lab-mysql
mkdir "$root"
tar -xOf "$archive" --wildcards '*.tar' | tar -C "$root" -xf -
printf '%s\n' "$statements" > "$root/setup.sql"
server=("$root/usr/sbin/mysqld" --no-defaults --user=root --basedir="$root/usr" --lc-messages-dir="$root/usr/share/mysql" --datadir="$root/data"
  --socket="$root/socket" --secure-file-priv=NULL --mysqlx=OFF --skip-name-resolve --skip-log-bin --performance-schema=OFF --innodb-flush-log-at-trx-commit=0)
"${server[@]}" --initialize-insecure --init-file="$root/setup.sql"
systemd-run -q --unit=lab-mysql "${server[@]}"
for _ in $(seq 120); do
  if "$root/usr/bin/mysql" --no-defaults -S "$root/socket" -e 'SELECT VERSION()' 2> /dev/null; then exit; fi
  sleep 1
done
journalctl -u lab-mysql -n 20 --no-pager
exit 1
