#!/bin/bash
# A hard NFS mount or CephFS blocks its users for as long as the server is off. These functions turn that into an error with its name.

# Reads only the mount table, because resolving the path would block too.
mount_source() { # FOLDER, which may be below /proc/PID/root
  local folder=$1 process=self
  if [[ $folder =~ ^/proc/([0-9]+)/root(/.*) ]]; then process=${BASH_REMATCH[1]} folder=${BASH_REMATCH[2]}; fi
  [[ $folder == /* ]] || folder=$PWD/$folder
  folder=${folder// /\\040}/ awk '($5 == "/" || index(ENVIRON["folder"], $5 "/") == 1) && length($5) >= longest {
    longest = length($5); sub(/.* - /, ""); source = $2 } END { print source }' "/proc/$process/mountinfo" 2> /dev/null || true
}

stall_marker() { echo "${stall_folder:-/run/slipway}/stalled-${1//[^A-Za-z0-9.-]/_}"; } # SERVER

# A server that has just failed one volume gets less time, or a hundred volumes would take hours to fail.
stall_seconds() { # SERVER
  if [ -n "$(find "$(stall_marker "$1")" -mmin -5 2> /dev/null)" ]; then echo 10; else echo 120; fi
}

report_stall() { # SERVER
  install -D -m 600 /dev/null "$(stall_marker "$1")" 2> /dev/null || true
  echo "The storage at $1 does not respond. Check that server and its network, then retry" >&2
}

# statfs always asks the server. Other errors, such as a missing folder, are left to the caller.
require_storage() { # FOLDER…
  local folder server status
  for folder; do
    server=$(mount_source "$folder") status=0
    server=${server%%:/*}
    { timeout -s KILL "$(stall_seconds "$server")" stat -f "$folder/" || status=$?; } &> /dev/null
    [ "$status" != 137 ] || { report_stall "${server:-$folder}"; return 1; }
  done
}

await_stall() { # CHECK…: also returns if the script has been killed
  while kill -0 $$ 2> /dev/null && "$@"; do sleep 10 &> /dev/null; done
}

kill_tree() { # PID
  local child children
  kill -STOP "$1" 2> /dev/null || return 0
  children=$(grep -lsxE "PPid:\s+$1" /proc/[0-9]*/status) || true
  for child in $children; do kill_tree "${child//[!0-9]/}"; done
  kill -KILL "$1" 2> /dev/null || true
}

# Kills the function's processes if the check fails, so that they don't write when the server returns. Their output passes through cat,
# because a process that can't be killed would keep the SSH channel open. Needs pipefail, and must not be called in a condition.
unless_stalled() { # FUNCTION CHECK…
  local job watcher status=0
  { { "$1" 2>&1 >&3 3>&- | cat >&2; } 3>&1 | cat; } <&0 &
  job=$!
  { await_stall "${@:2}"; kill_tree "$job"; } > /dev/null &
  watcher=$!
  disown "$watcher"
  wait "$job" 2> /dev/null || status=$?
  kill_tree "$watcher"
  return "$status"
}
