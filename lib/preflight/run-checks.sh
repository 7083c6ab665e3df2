#!/bin/bash
# Runs all checks of one host (bash 4.2 and later), four at a time, with the readings that are already cached (lib/hosts/readings.sh). Each runs
# in a subshell with its own process group: starting timeout(1) and another bash would cost more than most checks. Only this script writes to
# stdout, with length prefixes, so that a check's output can't be mistaken for another's. Files are deleted while open, so none is ever left.
: "${nonce?begins each line that no check has written}"
: "${most?bytes of each stream that are told}"
. lib/hosts/readings.sh

export LC_ALL=C
exec 2> /dev/null

for place in /run /dev/shm /tmp /var/tmp ''; do
  if [ -z "$place" ]; then printf 'slipway %s nowhere\n' "$nonce"; exit; fi
  file=$place/slipway-preflight.$nonce
  # Write data, because a full file system may still allow creating an empty file.
  if { printf "%${most}s" '' > "$file"; }; then break; fi
  rm -f "$file"
done
# Cache the readings that several checks use.
see_processes; see_filesystems; see_virtualization
outs=() errs=() ends=()
for slot in {0..3}; do
  exec {out}> "$file.$slot.out" {err}> "$file.$slot.err" {end}<> <(:)
  outs+=("/proc/self/fd/$out") errs+=("/proc/self/fd/$err") ends+=("$end")
done
rm -f "$file" "$file".*
# Pipes as semaphores: `free` holds the unused output slots, and `word` is the lock for stdout.
exec {free}<> <(:) {word}<> <(:)
printf 0123 >&"$free"
printf . >&"$word"

# Checks see the environment and the readings, but no other variable of this script or of facts.sh.
hidden=(hidden shared name tool began now)
shared=" ${readings[*]} known_units unit_places $(compgen -e) "
for name in $(compgen -v -X '[!a-z]*'); do [[ $shared == *[[:space:]]"$name"[[:space:]]* ]] || hidden+=("$name"); done

# milliseconds
see_now() { IFS=' ' read -r now _ < /proc/uptime; now=$((10#${now/./} * 10)); }

# TEXT…: prints it while holding the stdout lock.
tell() {
  local _
  read -r -N 1 -u "$word" _
  # Exit if the reader has disconnected.
  printf %s "$@" || kill $$
  printf . >&"$word"
}

# SLOT NUMBER SECONDS SCRIPT. Runs in a subshell.
answer() {
  out=${outs[$1]} err=${errs[$1]} end=${ends[$1]}
  see_now; began=$now
  trap 'kill -KILL -- "-$!"; exit' TERM
  # Limit the file size, so that runaway output can't fill memory. Package caches need tens of MiB.
  ulimit -S -c 0 -f 65536
  set -m
  {
    set +m
    (unset -v "${hidden[@]}"; eval "set --; $4") < /dev/null > "$out" 2> "$err"
    echo "$2 $?" >&"$end"
  } &
  # The slot's previous check may have reported just after its deadline.
  number='' flags=
  while [ "$number" != "$2" ]; do IFS=' ' read -r -t "$3" -u "$end" number status || number=$2 status=137 flags=d; done
  # Also ends what the check left in the background.
  kill -KILL -- "-$!"
  see_now
  IFS= read -r -N $((most + 1)) said < "$out"
  IFS= read -r -N $((most + 1)) complained < "$err"
  if [ ${#said} -gt $most ] || [ ${#complained} -gt $most ]; then flags+=c; fi
  said=${said:0:most} complained=${complained:0:most}
  tell "slipway $nonce done $2 $status $((now - began)) ${#said} ${#complained} =$flags"$'\n' "$said" "$complained"
  printf %s "$1" >&"$free"
}

# NUMBER SECONDS TOOLS SCRIPT: starts the check when a slot is free.
check() {
  for tool in $3; do
    type -P "$tool" > /dev/null || { tell "slipway $nonce tool $1 $tool"$'\n'; return; }
  done
  read -r -N 1 -u "$free" slot
  answer "$slot" "$1" "$2" "$4" &
}

trap 'kill $(jobs -p); exit 143' HUP INT TERM
