#!/bin/bash
# Makes the plan's primary the writer of a new MySQL pair. An initialized pair is left unchanged.
: "${node?of the primary}"
: "${others?a field selector of the nodes that are none of the pair}"
: "${label?that a node of MySQL has}"
. lib/modules/database/mysql.sh
. lib/runbook/wait-for.sh

# Unlabel hosts that no longer have the MySQL role. Their data is retained.
kubectl get nodes -l "$label" --field-selector "$others" -o name | xargs -r -I{} kubectl label {} "$label-"
begun() {
  local pod state
  pod=$(kubectl -n slipway-database get pods -l app=mysql --field-selector "spec.nodeName=$node,status.phase=Running" -o name)
  [ -n "$pod" ] || { echo "no MySQL pod is running on $node $(last_warning slipway-database)"; return 1; }
  state=$(kubectl -n slipway-database exec "$pod" -c keeper -- cat /var/lib/mysql/state) || return 1
  echo "$state"
  case $state in
    writes* | holds* | follows* | catches*) return 0 ;;
    new*) kubectl -n slipway-database exec "$pod" -c keeper -- bash -c 'cd /var/lib/mysql && echo begin > order.new && mv order.new order' ;;
  esac
  return 1
}
wait_for 600 "MySQL on $node" begun
