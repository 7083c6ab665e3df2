#!/bin/bash
# Finds the mount that stores a path, and whether the next boot restores it.

mount_field() { findmnt -nvo "$1" -M "$2" | tail -n 1; } # COLUMN MOUNT
fstab_field() { findmnt --fstab -no "$1" -M "$2" 2> /dev/null | tail -n 1; } # COLUMN MOUNT
mount_of() { # PATH, which may not exist yet
  local path
  path=$(readlink -m -- "$1")
  while [ ! -e "$path" ]; do path=$(dirname "$path"); done
  findmnt -no TARGET -T "$path" | tail -n 1
}
# True for a line that was copied from another host, or written before the disk was formatted again.
fstab_names_other_device() { # MOUNT
  local listed device tag
  listed=$(fstab_field SOURCE "$1" | tr -d '"')
  device=$(mount_field SOURCE "$1")
  [ -b "$device" ] || return 1
  case $listed in
    UUID=* | LABEL=*) tag=$(blkid -p -s "${listed%%=*}" -o value "$device" 2> /dev/null) && [ "$tag" != "${listed#*=}" ] ;;
    # Any member of a Btrfs file system mounts it.
    /dev/*) [ "$(mount_field FSTYPE "$1")" != btrfs ] && [ "$(stat -Lc %t:%T "$listed" 2> /dev/null)" != "$(stat -Lc %t:%T "$device")" ] ;;
    *) return 1 ;;
  esac
}
unit_enabled() { [ "$(systemctl is-enabled "$1" 2> /dev/null)" = enabled ]; }
mounted_at_boot() { # MOUNT
  local options unit
  options=,$(fstab_field OPTIONS "$1"),
  if [ -n "$(fstab_field TARGET "$1")" ] && [[ $options != *,noauto,* || $options == *,x-systemd.automount,* ]]; then
    if fstab_names_other_device "$1"; then return 1; else return 0; fi
  fi
  unit=$(systemd-escape --path "$1")
  unit_enabled "$unit.mount" || unit_enabled "$unit.automount" ||
    { [ "$(mount_field FSTYPE "$1")" = zfs ] && [ "$(zfs list -Ho canmount,mountpoint "$1" 2> /dev/null)" = $'on\t'"$1" ]; }
}
