#!/bin/bash
# Runs in the primary's pod. Loads the dump from stdin, and drops databases that it doesn't contain.
set -euo pipefail
options=(--no-defaults -S /run/mysqld/mysqld.sock -u root --default-character-set=utf8mb4)
drops=$(mysql "${options[@]}" -N --raw -e "SELECT CONCAT('DROP DATABASE \`', REPLACE(schema_name, '\`', '\`\`'), '\`;') FROM information_schema.schemata
  WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')" < /dev/null)
mysql "${options[@]}" <<< "$drops"
gzip -dc | mysql "${options[@]}" --binary-mode --max-allowed-packet=1G
