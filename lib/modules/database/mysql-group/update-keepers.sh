#!/bin/bash
# Gives the keepers a new member list without restarting MySQL. A rollout can't do that: it stalls while a host is off.
: "${members?addresses of all members}"
: "${nodes?those that are reachable; the others get the files when they start}"
. lib/modules/database/mysql-group/member-pods.sh
. lib/runbook/wait-for.sh

has_list() { # POD
  [ "$(in_keeper 20 "$1" cat /etc/slipway/members)" = "$members" ] || { echo "Pod $1 still has the previous member list"; return 1; }
}
reads_list() { in_keeper 20 "$1" bash -c '[ -e /run/role/reads-member-list ]'; }
reachable_pods() { member_pods | awk -v nodes=" $nodes " 'index(nodes, " " $1 " ") { print $3 }'; }
keepers_updated() {
  local found pod
  # an install may have failed before it came to MySQL
  found=$(kubectl -n slipway-database get configmap mysql --ignore-not-found -o 'jsonpath={.metadata.name} {.data.members}') || return 1
  [ -z "$found" ] || [ "$found" = "mysql $members" ] || { echo 'ConfigMap mysql still has the previous member list'; return 1; }
  found=$(reachable_pods) || return 1
  for pod in $found; do has_list "$pod" && reads_list "$pod" || return 1; done
  echo "MySQL group members: $members"
}
update_keepers() { # PATCH_FILE
  local pod
  kubectl -n slipway-database patch configmap mysql --type merge --patch-file "$1"
  for pod in $(reachable_pods); do
    # The kubelet refreshes a changed pod's volumes at once, instead of within two minutes.
    kubectl -n slipway-database annotate --overwrite pod "$pod" "slipway.io/refreshed=$(date +%s)"
    wait_for 180 'the new member list' has_list "$pod"
    if reads_list "$pod" 2> /dev/null; then continue; fi
    echo "Restarting the keeper container in $pod, which an earlier Slipway version installed. MySQL keeps running"
    # the container may end before the command reports back
    in_keeper 20 "$pod" bash -c 'kill 1' || true
    wait_for 360 "the keeper container in $pod" reads_list "$pod"
  done
}
