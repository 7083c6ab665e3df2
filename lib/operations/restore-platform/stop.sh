#!/bin/bash
# Stops Rainbond's operator, which would start the rest again, then what writes to its databases or volumes.
: "${claims?of rbd-system that are restored, with spaces between}"
. lib/operations/volumes/workloads.sh
. lib/operations/restore-mysql/rainbond.sh

users() {
  local claim
  rainbond_workloads writers || return 1
  for claim in $claims; do workloads_of rbd-system "$claim" || return 1; done
}
stop_rainbond() {
  local operator others
  operator=$(rainbond_workloads operator)
  others=$(users | sed 's|\.apps/|/|' | sort -u)
  # shellcheck disable=SC2086
  stop_workloads rbd-system $operator
  # shellcheck disable=SC2086
  stop_workloads rbd-system $others
  # Their pods have no grace period, so they leave the API at once. The kubelet gives their processes 2 s more.
  sleep 3
}
rainbond_stopped() {
  local all
  all=$(rainbond_workloads operator && users) || return 1
  # shellcheck disable=SC2086
  for_workloads halted rbd-system $all
}
start_rainbond() {
  local all workload
  all=$(users | sed 's|\.apps/|/|' | sort -u && rainbond_workloads operator)
  # shellcheck disable=SC2086
  for_workloads resume rbd-system $all
  for workload in $all; do kubectl -n rbd-system rollout status "$workload" --timeout=900s; done
}
