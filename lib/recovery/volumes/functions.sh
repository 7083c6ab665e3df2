#!/bin/bash
# The functions that a folder transfer's script can call. session.sh sets the variables `transfer_*`. Each command is checked explicitly,
# because `set -e` has no effect in a function that is called in a condition.
# shellcheck disable=SC2154
. lib/recovery/volumes/stall.sh
. lib/recovery/volumes/folder.sh
. lib/recovery/volumes/limits.sh

tell_slipway() { { flock 9 && echo "$*" >&9; } 9<> "$transfer_work/control"; } # WORD…

# restic's rclone backend speaks HTTP/2 over the standard input and output of any program. This one only keeps both pipes open for relay.sh.
# Without the feature flag, a new device number, such as a clone's, would change every folder's listing.
# save_folder sets `method`.
host_restic() { # ARGUMENT…
  local status=0
  RESTIC_FEATURES=device-id-for-hardlinks TMPDIR=$transfer_home/tmp run_limited "${method:-}" "$transfer_program" --repo rclone:slipway \
    -o "rclone.program=bash $transfer_work/connect" -o rclone.timeout=48h -o rclone.connections=3 \
    --password-file "$transfer_work/password" --cache-dir "$transfer_home/cache" --cleanup-cache "$@" < /dev/null || status=$?
  [ "$status" != 11 ] || tell_slipway locked
  return "$status"
}

watch_storage() { # FOLDER
  local problem
  while problem=$(require_storage "$1" 2>&1); do sleep 10; done
  tell_slipway stalled "$problem"
}

save_folder() ( # PART FOLDER METHOD
  set -o pipefail
  part=$1 method=$3 link=$transfer_home/folders/$1 errors=$transfer_work/errors-$BASHPID status=0
  [ -f "$transfer_work/parents/$part" ] || { echo "$part is not a part of this transfer" >&2; exit 1; }
  watch_storage "$2" &> /dev/null &
  watcher=$!
  disown "$watcher"
  trap 'kill -KILL "$watcher" 2> /dev/null || true' EXIT
  cd "${2:?}" || exit 1
  # restic saves only what is in the folder, not its own owner, mode and ACLs. tar's status 1 means that it changed meanwhile.
  root=$({ volume_tar --format=posix --no-recursion -b 1 -cf - . || [ $? = 1 ]; } | gzip -n | base64 -w0) || exit 1
  options=(--json --quiet --no-scan --host slipway --tag "$transfer_tags,part:$part,$(stat -c 'owner:%u:%g,mode:%a' .)")
  first=$(find . -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit) || exit 1
  if [ -n "$first" ]; then
    options+=(--exclude "$link/lost+found")
  else
    # restic refuses an empty snapshot. load_folder skips this placeholder.
    mkdir -p "$transfer_work/empty/lost+found" && cd "$transfer_work/empty" || exit 1
  fi
  # Gives the snapshot the same path wherever the volume is mounted. A bind mount can't cross mount namespaces.
  ln -sfn "$PWD" "$link" && cd "$link" || exit 1
  export PWD

  # restic reuses a parent's content for files with unchanged times, and a parent can have new times with old content. A paused pass
  # is the exception: its parent is the pass just before it, and pause.sh marks every file that may differ.
  parent=''
  [[ ! $method =~ ^(live|paused)$ ]] || parent=$(< "$transfer_work/parents/$part")
  if [ -n "$parent" ]; then base=--parent=$parent; else base=--force; fi
  summary=$(host_restic backup "${options[@]}" "$base" . 2> "$errors") || status=$?
  if [[ $status != 0 && -n $parent ]] && grep -qE 'repository index|repository could be damaged|failed to load snapshot' "$errors"; then
    echo "The previous snapshot of $part is damaged, so all files are read again" >&2
    status=0
    summary=$(host_restic backup "${options[@]}" --force . 2> "$errors") || status=$?
  fi
  # Status 3: the snapshot lacks some files. That is acceptable only if a running application has deleted or replaced them.
  unread=$(grep -vE '"exit_error","code":3,|(no such file or directory|stale (NFS )?file handle|changed type, refusing to archive)"' "$errors") || true
  if [[ $status == 3 && $method =~ ^(live|dump)$ && $unread != *'"message_type"'* ]]; then status=0; fi
  { if [ -n "$unread" ]; then echo "$unread"; elif [ "$status" != 0 ]; then cat "$errors"; fi; } |
    tail -n 20 | sed -E 's/^\{.*"message":"(([^"\\]|\\.)*)".*/\1/' >&2
  [ "$status" = 0 ] || exit "$status"
  [ "$link" -ef . ] || { echo "$2 was unmounted while it was read" >&2; exit 1; }
  rm -f "$link"

  [[ $summary =~ \"snapshot_id\":\"([0-9a-f]{64})\" ]] || { echo "restic reported no snapshot of $part" >&2; exit 1; }
  snapshot=${BASH_REMATCH[1]}
  [[ $summary =~ \"total_bytes_processed\":([0-9]+) ]] || exit 1
  echo "$snapshot" > "$transfer_work/parents/$part"
  tell_slipway saved "$part" "$method" "$snapshot" "${BASH_REMATCH[1]}" "$root"
)

load_folder() ( # FOLDER [merge]
  set -o pipefail
  folder=${1%/}
  # restic would replace the link with a folder.
  [ ! -L "$folder" ] || folder=$(readlink -f "$folder")
  [ -d "$folder" ] || { echo "$1 is not a folder" >&2; exit 1; }
  # `always` compares the content of existing files, not their size and time.
  options=(--no-lock --sparse --overwrite always --exclude /lost+found --target "$folder")
  [[ $("$transfer_program" version) == 'restic 0.17.'* ]] || options+=(--exclude-xattr security.selinux --exclude-xattr 'system.nfs4_*')
  [ "${2:-}" = merge ] || empty_folder "$folder" || exit 1
  host_restic restore "$transfer_snapshot" "${options[@]}" || exit
  if [ -n "$transfer_root" ]; then
    base64 -d <<< "$transfer_root" | volume_tar --warning=no-timestamp -C "$folder" -xzpf - --no-recursion ./ || exit 1
  fi
  sync -f "$folder" 2> /dev/null || sync
)

# Slipway reads the data at the target, so the host only tests that it can list the files.
check_saved_folder() {
  local reply=$transfer_work/reply
  rm -f "$reply"
  tell_slipway verify
  until [ -s "$reply" ]; do sleep 0.2; done
  if [ "$(< "$reply")" = intact ]; then
    host_restic restore --no-lock --dry-run --quiet --target "$transfer_work/dry-run" "$transfer_snapshot" || return
  else
    echo 'The repository may be damaged. Reading each file to find out whether this backup is affected' >&2
    host_restic dump --no-lock --no-cache "$transfer_snapshot" / > /dev/null || return
  fi
  echo 'All files in the backup are readable'
}

export -f mount_source stall_marker stall_seconds report_stall require_storage
export -f volume_tar empty_folder tell_slipway host_restic watch_storage save_folder load_folder check_saved_folder
