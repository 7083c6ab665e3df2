#!/bin/bash
# Reads and writes the files of a volume as a tar stream, with the host's GNU tar.

# INDEX: the folder of a volume. $located is that folder, or the UID of the pod that mounts it (mount.sh).
volume_folder() {
  local group
  # shellcheck disable=SC2154
  if [[ $located == /* ]]; then
    # Created if it is missing, as the kubelet would. Without its parent, though, a backup would save an empty volume.
    [ -d "${located%/*}" ] || { echo "${located%/*} is missing on this host. Mount its disk, then retry" >&2; return 1; }
    mkdir -p "$located" && echo "$located"
    return
  fi
  # A container can fake a folder, but not its cgroup.
  while IFS= read -r group; do
    [ ! -d "${group%/cgroup}/root/volume/$1" ] || { echo "${group%/cgroup}/root/volume/$1"; return 0; }
  done < <(grep -lsE "pod${located//-/[-_]}" /proc/[0-9]*/cgroup || true)
  echo 'The pod that mounts the volume no longer runs on this host' >&2
  return 1
}

tar_options=(--numeric-owner --acls --xattrs --xattrs-include='*' --xattrs-exclude='security.selinux' --xattrs-exclude='system.nfs4_acl' --blocking-factor=512)

# Exit status 1 means that files changed while they were read, as they do in a volume in use. Without access times and process numbers,
# unchanged files give the same bytes, which restic stores only once.
pack_folder() { # FOLDER
  tar "${tar_options[@]}" --sparse --sparse-version=0.0 --format=posix --pax-option='exthdr.name=%d/PaxHeaders/%f,delete=atime,delete=ctime' \
    --warning=no-file-ignored --anchored --exclude=./lost+found -C "$1" -cf - . || [ $? = 1 ]
}

unpack_folder() { # FOLDER
  tar "${tar_options[@]}" --read-full-records --warning=no-timestamp -C "$1" -xpf - || return 1
  # the padding after the archive's end
  cat > /dev/null
  sync -f "$1" 2> /dev/null || sync
}

replace_folder() { # FOLDER
  find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -rf --one-file-system -- {} + || return 1
  # The application's first volume had none, and Kafka, for example, doesn't start beside it. rmdir keeps recovered files.
  rmdir "$1/lost+found" 2> /dev/null || true
  unpack_folder "$1"
}
