#!/bin/bash
# Two empty servers can't tell which one the plan calls its primary: that one is told. A pair that has begun is left as it is.
: "${node?of the primary}"
: "${others?a field selector of the nodes that are none of the pair}"
: "${label?that a node of MySQL has}"
. lib/modules/database/mysql.sh
. lib/runbook/wait-for.sh

# a host that gave its role to another one; its data stay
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
