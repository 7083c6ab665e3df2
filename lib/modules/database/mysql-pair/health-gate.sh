#!/bin/bash
# `database_is_whole`: the primary writes and the replica follows, or MySQL isn't installed yet.
: "${node?that is about to restart, or empty}"
. lib/modules/database/mysql.sh

database_is_whole() {
  local found
  found=$(kubectl -n slipway-database get daemonset mysql --ignore-not-found -o name) || return 1
  [ -z "$found" ] || paired || { echo "MySQL is not replicating${node:+, so $node cannot be restarted safely}"; return 1; }
}
