#!/bin/bash
# Rainbond's built-in MySQL, through the clients and the root password in its own pod.
: "${end?the last line of a complete dump}"
. lib/recovery/volumes/stall.sh

# Asks in the pod, because its volume may be mounted on another node. The mount is printed first: without it, a timeout is the API's.
require_rbd_db_storage() {
  local mount status=0
  # Ends before the 120 s deadline of a verify script, whose error wouldn't name the server.
  mount=$(timeout 105 kubectl -n rbd-system exec rbd-db-0 -c rbd-db -- \
    sh -c 'grep " /var/lib/mysql " /proc/mounts && stat -f /var/lib/mysql > /dev/null' < /dev/null 2> /dev/null) || status=$?
  [[ $status == 124 && -n $mount ]] || return 0
  mount=${mount%% *}
  report_stall "${mount%%:/*}"
  return 1
}

await_rbd_db() { # SECONDS
  kubectl -n rbd-system wait --for=condition=Ready pod/rbd-db-0 --timeout="$1s" || { require_rbd_db_storage; return 1; }
}

# shellcheck disable=SC2016,SC2317,SC2329
in_rbd_db() ( # PROGRAM ARGUMENT…
  set -o pipefail
  client=("$@")
  run_client() {
    kubectl -n rbd-system exec -i rbd-db-0 -c rbd-db -- sh -c 'program=$1; shift; MYSQL_PWD=$MYSQL_ROOT_PASSWORD exec "$program" --no-defaults -h 127.0.0.1 -u root --default-character-set=utf8mb4 "$@"' sh "${client[@]}"
  }
  # Most queries end before the first check.
  check_later() { sleep 5 &> /dev/null; require_rbd_db_storage; }
  unless_stalled run_client check_later
)

# The volume's lost+found may show as a database.
rbd_databases() {
  in_rbd_db mysql -N -e "SELECT schema_name FROM information_schema.schemata WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') AND schema_name NOT LIKE '%lost+found'" < /dev/null
}

# Prints the ID of a backup that is only partly loaded.
rbd_db_restoring() { kubectl get namespace rbd-system -o 'jsonpath={.metadata.annotations.slipway\.io/restoring}' < /dev/null; }

dump_rbd_db() {
  local names databases restoring
  restoring=$(rbd_db_restoring) || return 1
  [ -z "$restoring" ] || { echo 'A MySQL restore is unfinished, so rbd-db is incomplete. Finish the restore first' >&2; return 1; }
  names=$(rbd_databases) || return 1
  [ -n "$names" ] || { echo 'rbd-db has no databases' >&2; return 1; }
  mapfile -t databases <<< "$names"
  # mysqldump's own last line proves that kubectl didn't cut the stream short.
  in_rbd_db mysqldump --single-transaction --no-tablespaces --routines --events --hex-blob --add-drop-database --max-allowed-packet=1G --databases "${databases[@]}" < /dev/null |
    sed "\$s/^-- Dump completed.*/$end/" | gzip -1
}

load_rbd_db() { gzip -dc | in_rbd_db mysql --binary-mode --max-allowed-packet=1G; }

# Fails without the console's tables.
count_accounts() { in_rbd_db mysql -N -e "SELECT CONCAT(COUNT(*), ' Rainbond console accounts') FROM console.user_info" < /dev/null; }
