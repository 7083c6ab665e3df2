#!/bin/bash
# `proved` signs in as Rainbond does and writes a row, through the proxy on the host of each member.
: "${mysql_service?the Service in front of MySQL}"
: "${mysql_user?the account of Rainbond}"
: "${mysql_password?its password, in base64}"
: "${mysql_database?where the row is written}"

. lib/modules/database/mysql.sh
proved() {
  local pod address said
  address=$(kubectl -n slipway-database get service "$mysql_service" -o 'jsonpath={.spec.clusterIP}') || return 1
  [ "$(pods | wc -l)" -gt 0 ] || { echo 'No MySQL pod is running'; return 1; }
  for pod in $(pods); do
    said=$(base64 -d <<< "$mysql_password" | kubectl -n slipway-database exec -i "$pod" -c keeper -- bash -c 'read -r MYSQL_PWD; export MYSQL_PWD
      mysql --no-defaults --ssl-mode=REQUIRED --connect-timeout=5 -h "$0" -u '"$mysql_user"' -N '"$mysql_database"' -e "CREATE TABLE IF NOT EXISTS slipway_proof (id INT PRIMARY KEY); REPLACE INTO slipway_proof VALUES (7); SELECT id FROM slipway_proof; DROP TABLE slipway_proof"' "$address" 2>&1) || true
    [ "$said" = 7 ] || { echo "Test write from $pod through $address failed: $said"; return 1; }
  done
  echo "User $mysql_user can write through $address from every MySQL host"
}
