#!/bin/bash
# Raises the replicas of the Rainbond console, and replaces one while all are on the same host.

. lib/runbook/rainbond/console/console-replicas.sh
. lib/runbook/wait-for.sh
kubectl -n rbd-system patch rbdcomponents.rainbond.io rbd-app-ui --type merge -p '{"spec":{"replicas":'"$wanted_replicas"'}}'
# If the operator reverts the change, it does so within one reconciliation. The pods start meanwhile.
sleep 20
wait_for 600 'the console replicas' all_ready
for try in 1 2 3; do
  said=$(spread) && break
  echo "$said; recreating one pod (attempt $try)"
  kubectl -n rbd-system delete pod "$(pods | awk '{ name = $1 } END { print name }')" --wait=false
  sleep 5
  wait_for 300 'the console replicas' all_ready
done
