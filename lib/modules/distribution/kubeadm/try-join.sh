#!/bin/bash
# `try_join LOG ARGUMENT…` runs `kubeadm join`, saves its output in LOG and sets `join_status`. Don't call it in a condition: bash wouldn't
# record it as the failed command.
try_join() {
  local said=$1
  shift
  set +e
  kubeadm join "$@" 2>&1 | uncoloured | tee "$said"
  # shellcheck disable=SC2034 # the script that reads this file uses it
  join_status=$?
  set -e
}
