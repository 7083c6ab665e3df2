#!/bin/bash
# Functions of bash that ask the servers of MySQL in the cluster, by kubectl.
. lib/runbook/last-warning.sh
pods() { kubectl -n slipway-database get pods -l app=mysql --field-selector status.phase=Running -o 'jsonpath={range .items[*]}{.metadata.name}{"\n"}{end}'; }
sql() { # POD: statements on standard input, as the administrator
  kubectl -n slipway-database exec -i "$1" -c keeper -- mysql --no-defaults -S /run/mysqld/mysqld.sock -u root -N
}
primary() { # the member that writes
  local pod
  for pod in $(pods); do
    [ "$(sql "$pod" 2> /dev/null <<< 'SELECT @@super_read_only')" != 0 ] || { echo "$pod"; return; }
  done
  echo 'no server of MySQL writes'
  return 1
}
rolled_out() { # DAEMONSET: all of its pods are of the present manifest
  local seen wanted read updated of
  seen=$(kubectl -n slipway-database get daemonset "$1" -o 'jsonpath={.metadata.generation} {.status.observedGeneration} {.status.desiredNumberScheduled} {.status.updatedNumberScheduled}') || return 1
  read -r wanted read of updated <<< "$seen"
  [ "$wanted ${updated:-0}" = "$read $of" ] || { echo "${updated:-0} of ${of:-0} pods of $1 have the present settings"; return 1; }
}
grouped() { # COUNT: as many members are in the group
  local pod found most=0
  for pod in $(pods); do
    found=$(sql "$pod" 2> /dev/null <<< "SELECT SUM(member_state = 'ONLINE') FROM performance_schema.replication_group_members") || continue
    [ "$found" != "$1" ] || { echo "$1 members are in the group"; return; }
    # one that is outside the group sees no member
    [[ ! $found =~ ^[0-9]+$ ]] || most=$((found > most ? found : most))
  done
  echo "$most of $1 members are in the group $(last_warning slipway-database)"
  return 1
}
paired() { # one of the pair writes, and the other one follows
  local pod states=
  for pod in $(pods); do states+="$(kubectl -n slipway-database exec "$pod" -c keeper -- cat /var/lib/mysql/state 2> /dev/null); "; done
  if [[ $states == *'writes for both;'* && "; $states" == *'; follows '* ]]; then echo 'One server writes, and the other one follows'; return; fi
  echo "${states:-no server runs }$(last_warning slipway-database)"
  return 1
}
