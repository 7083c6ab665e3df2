#!/bin/bash
# `connects ADDRESS:PORT [COMMAND…]` prints `open`, `refused` or `filtered`. COMMAND runs the attempt, such as in another network namespace.
connects() {
  local target=$1 status=0
  shift
  # shellcheck disable=SC2016 # for the inner shell
  "$@" timeout 3 bash -c 'exec 3<> "/dev/tcp/${0%:*}/${0##*:}"' "$target" 2> /dev/null || status=$?
  case $status in 0) echo open ;; 124) echo filtered ;; *) echo refused ;; esac
}
