#!/bin/bash
# Functions for the Rainbond console that a migration creates in the cluster.

of_new() { kubectl -n rbd-system get rbdcomponents.rainbond.io rbd-app-ui --ignore-not-found -o "$1"; }
in_new() { kubectl -n rbd-system exec -i deployment/rbd-app-ui -c rbd-app-ui -- "$@"; }
new_ready() {
  local ready
  ready=$(kubectl -n rbd-system get deployment rbd-app-ui --ignore-not-found -o 'jsonpath={.status.readyReplicas}') || return 1
  [ "${ready:-0}" = 0 ] || return 0
  kubectl -n rbd-system get pods -l 'name in (rbd-app-ui, rbd-app-ui-migrations)' --no-headers | awk '{ print $1, $3 }'
  return 1
}

# Empty or `moved`. It is stored on the component, so a rollback resets it.
move_state() { of_new 'jsonpath={.metadata.annotations.slipway\.io/console-move}'; }
record_moved() { kubectl -n rbd-system annotate --overwrite rbdcomponents.rainbond.io rbd-app-ui slipway.io/console-move=moved > /dev/null; }
