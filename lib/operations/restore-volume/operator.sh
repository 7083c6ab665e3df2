#!/bin/bash
# Rainbond's operator would restart a stopped component and recreate its claim. The caller includes volumes/pending.sh.
. lib/operations/restore-mysql/rainbond.sh

stop_operator() {
  local operator
  operator=$(rainbond_workloads operator)
  # shellcheck disable=SC2086
  stop_workloads rbd-system $operator
}

start_operator() {
  local blocked operator workload
  blocked=$(blocked_workloads)
  if grep -q '^rbd-system ' <<< "$blocked"; then
    echo "Warning: Rainbond's operator stays stopped, because another of its volumes is only partly restored"
    return 0
  fi
  operator=$(rainbond_workloads operator)
  for workload in $operator; do
    resume rbd-system "$workload"
    kubectl -n rbd-system rollout status "$workload" --timeout=300s
  done
}
