#!/bin/bash
# `put_aside PATH…` moves leftovers of a previous installation to a backup folder, and refuses to cross mounts. The script exits if a
# container, an API server or etcd is running.
: "${live?programs that count, a regular expression}"

# cat fails if a process exits meanwhile.
found=$(cat /proc/[0-9]*/comm 2> /dev/null | grep -xE "$live" | sort -u) || true
if [ -n "$found" ]; then echo "${found//$'\n'/, } runs on this host: nothing is removed" >&2; exit 1; fi
aside=/var/lib/slipway/leftovers/$(date -u +%Y%m%dT%H%M%SZ)
put_aside() {
  local path
  for path in "$@"; do
    [ -e "$path" ] || [ -L "$path" ] || continue
    if awk -v path="$path" '$2 == path || index($2, path "/") == 1 { found = 1 } END { exit !found }' /proc/self/mounts; then
      echo "Something is mounted at or below $path: unmount it, or empty it by hand" >&2
      return 1
    fi
    install -d -m 0700 /var/lib/slipway/leftovers
    mkdir -p "$aside${path%/*}"
    mv -- "$path" "$aside$path"
    echo "$path is in $aside now"
  done
}
