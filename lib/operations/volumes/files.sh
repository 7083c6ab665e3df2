#!/bin/bash
# Finds a volume's folder. tar streams copy one volume to another, and restore backups of manifest format 1.
. lib/recovery/volumes/stall.sh

# INDEX: the folder of a volume. $located is that folder, or the UID of the pod that mounts it (mount.sh).
volume_folder() {
  local group
  # shellcheck disable=SC2154
  if [[ $located == /* ]]; then
    require_storage "$located" || return 1
    # Created if it is missing, as the kubelet would. A missing parent suggests that its disk isn't mounted.
    [ -d "${located%/*}" ] || { echo "${located%/*} is missing on this host. Mount its disk, then retry" >&2; return 1; }
    mkdir -p "$located" && echo "$located"
    return
  fi
  # A container can fake a folder, but not its cgroup.
  while IFS= read -r group; do
    require_storage "${group%/cgroup}/root/volume/$1" || return 1
    [ ! -d "${group%/cgroup}/root/volume/$1" ] || { echo "${group%/cgroup}/root/volume/$1"; return 0; }
  done < <(grep -lsE "pod${located//-/[-_]}" /proc/[0-9]*/cgroup || true)
  echo 'The pod that mounts the volume no longer runs on this host' >&2
  return 1
}

. lib/recovery/volumes/folder.sh

# Exit status 1 means that files changed while they were read, as they do in a volume in use.
pack_folder() { # FOLDER
  volume_tar --blocking-factor=512 --sparse --sparse-version=0.0 --format=posix \
    --warning=no-file-ignored --anchored --exclude=./lost+found -C "$1" -cf - . || [ $? = 1 ]
}

unpack_folder() { # FOLDER
  # On NFSv4, tar warns about every file, even one without ACLs.
  (
    set -o pipefail
    volume_tar --blocking-factor=512 --read-full-records --warning=no-timestamp -C "$1" -xpf - 2>&1 |
      awk '!/POSIX ACLs for file .*: Operation not supported$/ { print; next } !seen++ { print "This volume does not support POSIX ACLs, so none are set" }' >&2
  ) || return 1
  # the padding after the archive's end
  cat > /dev/null
  sync -f "$1" 2> /dev/null || sync
}

replace_folder() { # FOLDER
  empty_folder "$1" || return 1
  unpack_folder "$1"
}
