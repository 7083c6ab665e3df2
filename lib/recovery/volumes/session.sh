#!/bin/bash
# Runs a folder transfer's script, and ends it when Slipway is gone. Standard input has the repository's password, then heartbeats and replies.
# Standard output has messages for session.ts; the script's own output goes to standard error.
: "${transfer_home?folder for the cache}"
: "${transfer_program?restic}"
: "${transfer_tags?of new snapshots, with commas between}"
: "${transfer_parents?PART=SNAPSHOT for each part to save, with spaces between; the snapshot may be empty}"
: "${transfer_snapshot?to load}"
: "${transfer_root?attributes of the folder to load, from save_folder}"
: "${transfer_script?bash}"
. lib/recovery/volumes/functions.sh
set -euo pipefail

transfer_work=$(mktemp -d /run/slipway-restic.XXXXXX)
trap 'rm -rf "$transfer_work"' EXIT
export transfer_{home,program,tags,snapshot,root,work}
install -d -m 0700 "$transfer_home"{,/tmp,/folders} "$transfer_work/parents"
IFS= read -r password
echo "$password" > "$transfer_work/password"
printf '%s\n' "$transfer_script" > "$transfer_work/script"
echo "cd $transfer_work && tell_slipway connect \$\$ && exec tail --pid=$$ -f /dev/null" > "$transfer_work/connect"
for each in $transfer_parents; do echo "${each#*=}" > "$transfer_work/parents/${each%=*}"; done
mkfifo "$transfer_work/control"
cat "$transfer_work/control" &
messages=$!
exec 3> "$transfer_work/control" 4<&0

# In a process group of its own, so that one signal reaches restic too.
set -m
bash "$transfer_work/script" < /dev/null >&2 3>&- 4<&- &
job=$!
set +m
trap '' PIPE
trap 'kill -- "-$job"' TERM HUP
{
  while read -r -t 120 reply; do [ -z "$reply" ] || echo "$reply" > "$transfer_work/reply" || break; done
  kill -- "-$job"
} <&4 &> /dev/null 3>&- &
watchdog=$!
disown "$watchdog"

status=0
wait "$job" || status=$?
kill -KILL "$watchdog" 2> /dev/null || true
exec 3>&-
wait "$messages" || true
exit "$status"
