#!/bin/bash
# Inserts a row from a pod in Rainbond's namespace, with the address and login of Rainbond's console.
: "${own_mysql?1: use the client in the image of the MySQL that Slipway runs; 0: in that of the console}"
. lib/runbook/rainbond/console/console-sql.sh

of_console() { kubectl -n rbd-system get deployment rbd-app-ui -o "jsonpath={.spec.template.spec.$1}"; }
stop_database_probe() { kubectl -n rbd-system delete pod slipway-drill-database --ignore-not-found > /dev/null; }

database_start() {
  local container='containers[?(@.name=="rbd-app-ui")]' image variables logins
  if [ "$own_mysql" = 1 ]; then
    image=$(kubectl -n slipway-database get daemonset mysql -o 'jsonpath={.spec.template.spec.containers[0].image}')
  else
    image=$(of_console "$container.image")
  fi
  variables=$(of_console "$container.env")
  logins=$(of_console imagePullSecrets)
  database_remove
  console_sql 'CREATE TABLE slipway_drill (id INT PRIMARY KEY)'
  # shellcheck disable=SC2016
  probe_pod database rbd-system "$image" \
    'echo INSERT INTO slipway_drill SET id = $id | MYSQL_PWD=$MYSQL_PASS timeout -s KILL 3 mysql -h$MYSQL_HOST -P$MYSQL_PORT -u$MYSQL_USER -D$MYSQL_DB' \
    "\"env\":${variables:-[]}" "\"imagePullSecrets\":${logins:-[]}"
}
database_stored() { stop_database_probe && console_sql "SELECT 'row', id FROM slipway_drill"; }
database_remove() { stop_database_probe && console_sql 'DROP TABLE IF EXISTS slipway_drill'; }
