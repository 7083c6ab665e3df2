#!/bin/bash
# Pauses pods with the cgroup freezer, v1 or v2. One detached process both freezes and thaws them, so no pod is ever frozen without a timer.
. lib/operations/volumes/detach.sh

freezer_of() { # UID: the control file of the pod's cgroup, with either cgroup driver
  local root file
  while read -r root; do
    file=$(find "$root" -maxdepth 7 -regextype posix-extended -regex ".*[/-]pod${1//-/[-_]}(\.slice)?/(freezer\.state|cgroup\.freeze)" -print -quit 2> /dev/null) || true
    [ -z "$file" ] || { echo "$file"; return 0; }
  done < <(awk '$3 == "cgroup" && $4 ~ /freezer/ { print $2 } $3 == "cgroup2" { v2 = v2 $2 "\n" } END { printf "%s", v2 }' /proc/mounts)
  echo "Pod $1 has no freezer cgroup on this host" >&2
  return 1
}

set_freezers() { # V1-VALUE V2-VALUE FILE…
  local file
  for file in "${@:3}"; do
    if [[ $file == *.state ]]; then echo "$1" > "$file" || true; else echo "$2" > "$file" || true; fi
  done
}

all_frozen() { # FILE…
  local file
  for file; do grep -qsxE 'FROZEN|frozen 1' "${file/%cgroup.freeze/cgroup.events}" || return 1; done
}

# The pause lasts while its state file exists.
hold_pause() { # STATE DEADLINE
  state=$1
  exec 9> "$state.lock" && flock 9 && mapfile -t freezers < "$state" || return 0
  echo -1000 > /proc/self/oom_score_adj
  trap 'rm -f "$state"; set_freezers THAWED 0 "${freezers[@]}"' EXIT
  set_freezers FROZEN 1 "${freezers[@]}"
  while [ -e "$state" ] && [ "$(uptime_seconds)" -lt "$2" ]; do
    # cgroup v1 may need several requests. A pod that something else thawed is not frozen again, so that resume_pods notices.
    for file in "${freezers[@]}"; do [ "$(cat "$file")" != FREEZING ] || set_freezers FROZEN 1 "$file"; done
    sleep 0.1
  done
}

pause_pods() { # NAME SECONDS UID…
  local state=/run/slipway/pause/$1 uid file freezers=() deadline
  resume_pods "$1" 2> /dev/null || true
  for uid in "${@:3}"; do
    file=$(freezer_of "$uid") || return 1
    ! all_frozen "$file" || { echo "Pod $uid is already paused" >&2; return 1; }
    freezers+=("$file")
  done
  mkdir -p "${state%/*}" && printf '%s\n' "${freezers[@]}" > "$state" || return 1
  deadline=$(($(uptime_seconds) + $2))
  detach hold_pause "$state" "$deadline" || return 1
  until all_frozen "${freezers[@]}"; do
    [ "$(uptime_seconds)" -lt "$deadline" ] || { echo "The pods didn't pause within $2 s" >&2; return 1; }
    sleep 0.05
  done
}

# Succeeds only if the pods were paused until now.
resume_pods() { # NAME
  local state=/run/slipway/pause/$1 freezers=() held=''
  if mapfile -t freezers 2> /dev/null < "$state" && [ "${#freezers[@]}" != 0 ]; then
    if all_frozen "${freezers[@]}" && [ -e "$state" ]; then held=yes; fi
    rm -f "$state"
    flock -w 10 "$state.lock" true || true
    set_freezers THAWED 0 "${freezers[@]}"
  fi
  rm -f "$state.lock"
  [ -n "$held" ] || { echo 'The pause ended before the copy did' >&2; return 1; }
}

# restic skips a file whose times are unchanged, but a write through mmap updates them only if the page was clean. So pages are flushed
# before the first pass, and every file that changed since then gets a new ctime before the second.
before_first_pass() { # FOLDER: prints the time for before_second_pass
  local now stamp
  now=$(date +%s)
  # File times come from the clock of an NFS server, which may be behind.
  if touch -ac "$1/" 2> /dev/null && stamp=$(stat -c %Z "$1/") && [ "$stamp" -lt "$now" ]; then now=$stamp; fi
  # Pages of a memory file system are never clean, so all its files count as changed. The margin covers coarse timestamps.
  case $(stat -f -c %T "$1/") in tmpfs | ramfs) echo 0 ;; *) echo $((now - 5)) ;; esac
  sync -f "$1" 2> /dev/null || sync
}
before_second_pass() { # FOLDER TIME
  find "$1/" -type f -newerct "@$2" -exec touch -ach {} + -exec sync {} +
}

# Opening a file makes an NFS client drop the attributes that it cached before another host wrote.
refresh_attributes() { find "$1/" -type f -exec head -qc 0 {} +; } # FOLDER
