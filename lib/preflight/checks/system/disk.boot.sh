#!/bin/bash
# Prints `memory MOUNT`, `device MOUNT` or `boot MOUNT` for each mount with cluster data that a reboot would lose.
: "${paths?data paths, one per line}"
. lib/hosts/mounts.sh

# The kubelet bind-mounts its folder onto itself to make it a shared mount.
is_self_bind() { # MOUNT PARENT
  local root
  root=$(mount_field FSROOT "$2")
  [ "$(mount_field MAJ:MIN "$1")" = "$(mount_field MAJ:MIN "$2")" ] && [ "$(mount_field FSROOT "$1")" = "${root%/}${1#"${2%/}"}" ]
}
declare -A visited=([/]=1)
check_mount() { # PATH
  local point parent options
  point=$(mount_of "$1")
  [ -n "$point" ] || { echo "findmnt found no mount for $1" >&2; exit 1; }
  [ -z "${visited[$point]:-}" ] || return 0
  visited[$point]=1
  parent=$(mount_of "$(dirname "$point")")
  options=,$(fstab_field OPTIONS "$point"),
  # disk.data checks the mounts of the data folder.
  if [[ $options == *,x-slipway,* ]]; then return 0
  elif is_self_bind "$point" "$parent"; then check_mount "$parent"
  elif [[ $(mount_field FSTYPE "$point") =~ ^(tmpfs|ramfs)$ ]]; then echo "memory $point"
  elif fstab_names_other_device "$point"; then echo "device $point"
  elif ! mounted_at_boot "$point"; then echo "boot $point"
  elif [[ $options =~ ,r?bind, ]]; then check_mount "$(fstab_field SOURCE "$point")"
  fi
}
while IFS= read -r data_path; do check_mount "$data_path"; done <<< "$paths"
echo end
