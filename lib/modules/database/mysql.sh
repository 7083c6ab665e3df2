#!/bin/bash
# Queries the in-cluster MySQL servers through kubectl.
. lib/runbook/last-warning.sh
pods() { kubectl -n slipway-database get pods -l app=mysql --field-selector status.phase=Running -o 'jsonpath={range .items[*]}{.metadata.name}{"\n"}{end}'; }
sql() { # POD: statements on standard input, as the administrator
  kubectl -n slipway-database exec -i "$1" -c keeper -- mysql --no-defaults -S /run/mysqld/mysqld.sock -u root -N
}
primary() { # prints the writable pod
  local pod
  for pod in $(pods); do
    [ "$(sql "$pod" 2> /dev/null <<< 'SELECT @@super_read_only')" != 0 ] || { echo "$pod"; return; }
  done
  echo 'no MySQL server is writable'
  return 1
}
rolled_out() { # DAEMONSET: all of its pods match the current manifest
  local seen wanted read updated of
  seen=$(kubectl -n slipway-database get daemonset "$1" -o 'jsonpath={.metadata.generation} {.status.observedGeneration} {.status.desiredNumberScheduled} {.status.updatedNumberScheduled}') || return 1
  read -r wanted read of updated <<< "$seen"
  [ "$wanted ${updated:-0}" = "$read $of" ] || { echo "${updated:-0} of ${of:-0} $1 pods are up to date"; return 1; }
}
grouped() { # COUNT: that many members are online
  local pod found most=0
  for pod in $(pods); do
    found=$(sql "$pod" 2> /dev/null <<< "SELECT SUM(member_state = 'ONLINE') FROM performance_schema.replication_group_members") || continue
    [ "$found" != "$1" ] || { echo "$1 MySQL group members are online"; return; }
    # A server outside the group reports no members.
    [[ ! $found =~ ^[0-9]+$ ]] || most=$((found > most ? found : most))
  done
  echo "$most of $1 MySQL group members are online $(last_warning slipway-database)"
  return 1
}
paired() { # the primary is writable, and the replica is replicating
  local pod states=
  for pod in $(pods); do states+="$(kubectl -n slipway-database exec "$pod" -c keeper -- cat /var/lib/mysql/state 2> /dev/null); "; done
  if [[ $states == *'writes for both;'* && "; $states" == *'; follows '* ]]; then echo 'The MySQL primary is writable, and the replica is replicating'; return; fi
  echo "${states:-no MySQL pod is running }$(last_warning slipway-database)"
  return 1
}
