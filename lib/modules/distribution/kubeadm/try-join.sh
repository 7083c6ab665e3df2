#!/bin/bash
# `try_join SAID WORDS…`: `kubeadm join WORDS…`, whose output stays in the file SAID and whose exit status in `$join_status`.
# Not as the condition of an `if`: bash would not note it as the command that failed.
try_join() {
  local said=$1
  shift
  set +e
  kubeadm join "$@" 2>&1 | uncoloured | tee "$said"
  # shellcheck disable=SC2034 # the script that reads this file uses it
  join_status=$?
  set -e
}
