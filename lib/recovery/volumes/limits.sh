#!/bin/bash
# Protects etcd and the applications on a host from restic.

# A quarter of the host's memory, and at least 1 GiB.
restic_memory_mib() { awk '$1 == "MemTotal:" { mib = int($2 / 4096); print (mib > 1024 ? mib : 1024) }' /proc/meminfo; }

# METHOD is how a volume is being saved, and empty for a restore.
run_limited() ( # METHOD COMMAND…
  method=$1 mib=$(restic_memory_mib) cores=$(nproc) status=0
  shift
  # Each thread has its own compression buffers.
  export GOMEMLIMIT=$((mib / 2))MiB GOMAXPROCS=${GOMAXPROCS:-$((cores < 4 ? cores : 4))}
  # A restore has only the soft limit above, because it may already have emptied its volume. ulimit fails if a lower limit is set.
  [ -z "$method" ] || ulimit -d "$((mib * 1024))" 2> /dev/null || true
  { echo 1000 > /proc/self/oom_score_adj; } 2> /dev/null || true
  # A paused application is waiting for restic.
  if [ "$method" != paused ]; then
    set -- nice -n 10 "$@"
    if ionice -c 2 -n 7 true 2> /dev/null; then set -- ionice -c 2 -n 7 "$@"; fi
    # nice counts only within a cgroup. To yield to pods, restic needs its own cgroup next to theirs.
    scope=(systemd-run --quiet --scope --slice=-.slice -p CPUWeight=20 -p IOWeight=20)
    # Old versions of systemd lack these properties. restic's connection also needs the exported functions.
    if [[ $EUID == 0 && -d /run/systemd/system ]] && timeout 10 "${scope[@]}" bash -c restic_memory_mib &> /dev/null; then
      set -- "${scope[@]}" "$@"
    fi
  fi
  "$@" || status=$?
  # The Go runtime exits with 2 or aborts when an allocation fails; the kernel sends SIGKILL.
  [[ ! $status =~ ^(2|134|137|139)$ ]] ||
    echo "error: restic was stopped, probably for lack of memory. Its limit on this host is $mib MiB. Add memory, or exclude volumes with millions of files" >&2
  exit "$status"
)

export -f restic_memory_mib run_limited
