#!/bin/bash
# Runs beside the primary: copies all databases of rbd-db, then compares every table. Arguments: rbd-db's address, and reach or copy.
# Standard input: the password of its root.
set -euo pipefail
IFS= read -r password
common=(--no-defaults -u root --default-character-set=utf8mb4 --max-allowed-packet=1G)
remote=("${common[@]}" -h "$1" -P 3306 --get-server-public-key)
old() { MYSQL_PWD=$password mysql "${remote[@]}" --connect-timeout=10 -N --raw; }
new() { mysql "${common[@]}" -S /run/mysqld/mysqld.sock -N --raw --binary-mode; }
system="('mysql', 'sys', 'information_schema', 'performance_schema')"

# the volume's lost+found may show as a database
names=$(old <<< "SELECT schema_name FROM information_schema.schemata WHERE schema_name NOT IN $system AND schema_name NOT LIKE '%lost+found'")
[ -n "$names" ] || { echo 'rbd-db has no databases' >&2; exit 1; }
mapfile -t databases <<< "$names"
[ "$2" = copy ] || { echo "Databases in rbd-db: ${databases[*]}"; exit 0; }

# MySQL 8.0 allowed foreign keys to non-unique columns. A group replicates InnoDB only, and its root is local.
# shellcheck disable=SC2016
{
  echo 'SET SESSION restrict_fk_on_non_standard_key = OFF;'
  MYSQL_PWD=$password mysqldump "${remote[@]}" --single-transaction --set-gtid-purged=OFF --column-statistics=0 --no-tablespaces --routines --events \
    --hex-blob --add-drop-database --skip-add-locks --databases "${databases[@]}"
} | sed '/^INSERT /b; s/^) ENGINE=MyISAM/) ENGINE=InnoDB/; s/DEFINER=`root`@`%`/DEFINER=`root`@`localhost`/' | new

# CHECKSUM TABLE won't do: it differs between versions, and covers the invisible primary keys that the group adds.
statements=$(old << SQL
SET SESSION group_concat_max_len = 1000000;
SELECT CONCAT('SELECT ', QUOTE(CONCAT(table_schema, '.', table_name)), ', COUNT(*), SUM(CAST(CONV(LEFT(MD5(CONCAT(',
  GROUP_CONCAT('IFNULL(MD5(CAST(\`', REPLACE(column_name, '\`', '\`\`'), '\` AS BINARY)), ''-'')'),
  ')), 15), 16, 10) AS UNSIGNED)) FROM \`', REPLACE(table_schema, '\`', '\`\`'), '\`.\`', REPLACE(table_name, '\`', '\`\`'), '\`;')
FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
WHERE table_type = 'BASE TABLE' AND table_schema NOT IN $system GROUP BY table_schema, table_name;
SQL
)
before=$(old <<< "SET time_zone = '+00:00'; $statements")
after=$(new <<< "SET time_zone = '+00:00'; $statements")
tables=0
while IFS= read -r line; do
  [ -z "$line" ] || tables=$((tables + 1))
  [[ $'\n'$after$'\n' == *$'\n'"$line"$'\n'* ]] || echo "Table ${line%%$'\t'*} differs from its copy: check what else writes to rbd-db" >&2
done <<< "$before"
[ "$before" = "$after" ]
echo "All $tables tables have the same rows in rbd-db and in the MySQL group"
