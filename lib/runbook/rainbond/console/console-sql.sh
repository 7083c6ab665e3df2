#!/bin/bash
# The database of Rainbond's console, through the MySQL client and the login in the console's own pod.

in_console() { kubectl -n rbd-system exec -i deployment/rbd-app-ui -c rbd-app-ui -- "$@"; }

# Prints the rows whose first column is 'row', without it. The client's other output is dropped: on an error it repeats the statement, which may
# contain the region's private key.
console_sql() { # STATEMENT
  local said
  # shellcheck disable=SC2016
  if said=$(printf '%s;\n' "$1" | in_console sh -c 'MYSQL_PWD=$MYSQL_PASS exec mysql -N -B -h"$MYSQL_HOST" -P"$MYSQL_PORT" -u"$MYSQL_USER" -D"$MYSQL_DB"' 2>&1); then
    sed -n 's/^row\t//p' <<< "$said"
  else
    echo "Can't query the console's database: $(grep -m 1 -iE '^(error|sh:|unable|the connection)' <<< "$said" | sed 's/ near .*//')" >&2
    return 1
  fi
}
