#!/bin/bash
# Reads the state of a host's data folder. Preflight and the step `data-folder` both decide by `data_problems`.
: "${folder?the data folder}"
: "${root?the folder in it that holds the sources of all bind mounts}"
: "${targets?that are bind mounts from there, with blanks between}"
: "${disk?to format and mount at the data folder, or empty}"
. lib/hosts/disks.sh
. lib/hosts/mounts.sh

label=slipway-data
source_of() { local name=${1#/}; echo "$root/${name//\//-}"; }
in_fstab() { awk -v path="$1" '$1 !~ /^#/ && $2 == path && $4 ~ /(^|,)x-slipway(,|$)/ { found = 1 } END { exit !found }' /etc/fstab 2> /dev/null; }
is_bound() { [ "$1" -ef "$(source_of "$1")" ]; }
# Such as a dedicated disk for etcd.
has_own_mount() { mountpoint -q "$1" && ! is_bound "$1" && ! in_fstab "$1"; }
has_files() { [ -n "$(find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name slipway-leftovers -print -quit 2> /dev/null)" ]; }
disk_mounted() { [ "$(findmnt -no MAJ:MIN -M "$folder" | tail -n 1 | tr -d ' ')" = "$(cat "/sys/class/block/$(basename "$(readlink -m "$disk")")/dev" 2> /dev/null || echo none)" ]; }
disk_formatted() { [ "$(blkid -p -s LABEL -o value "$disk" 2> /dev/null)" = $label ]; }

disk_problem() {
  if [ ! -b "$disk" ]; then echo "noDisk $disk"
  elif ! disk_formatted && { [ ! -d "/sys/block/$(basename "$(readlink -m "$disk")")" ] || [ "$(content_of "$(basename "$(readlink -m "$disk")")")" != empty ]; }; then echo "usedDisk $disk"
  elif findmnt -S "$disk" > /dev/null; then echo "usedDisk $disk"
  elif mountpoint -q "$folder" || has_files "$folder"; then echo "hidden $folder"
  elif ! command -v mkfs.ext4 > /dev/null; then echo 'noTool mkfs.ext4'
  fi
}
folder_problem() {
  local type point
  [ -d "$folder" ] || { echo "missing $folder"; return; }
  read -r type point < <(findmnt -no FSTYPE,TARGET -T "$folder" | tail -n 1)
  case $type in
    ext4 | xfs | btrfs | zfs | tmpfs) ;;
    *) echo "type $type"; return ;;
  esac
  if [ "$type" = tmpfs ]; then echo "memory $point"
  elif [ "$point" = / ]; then echo "root $folder"
  elif ! mounted_at_boot "$point"; then echo "boot $point"
  fi
}
path_problem() {
  local source
  source=$(source_of "$1")
  # At boot, systemd creates missing sources on the system disk and mounts those. Only the real ones have this file beside them.
  if in_fstab "$1" && [ ! -e "$root/.slipway" ]; then echo "unmounted $folder"
  elif is_bound "$1" || has_own_mount "$1"; then return
  elif in_fstab "$1" && [ -d "$source" ] && ! mountpoint -q "$1"; then return
  # Uploaded files are moved. Images of an earlier cluster are used again.
  elif [ -L "$1" ] || { [[ $1 != */artifacts ]] && has_files "$1"; }; then echo "occupied $1"
  elif [[ $1 != */artifacts && $1 != */containerd ]] && has_files "$source"; then echo "leftover $source"
  fi
}
# Prints one line per problem: its kind and the affected path.
data_problems() {
  local path
  if [ -n "$disk" ] && ! disk_mounted; then
    disk_problem
    # Its content is unknown until it is mounted.
    if in_fstab "$folder"; then return; fi
  else folder_problem; fi
  for path in $targets; do path_problem "$path"; done
}
all_bound() {
  local path
  [ -e "$root/.slipway" ] || { echo "$root is missing"; return 1; }
  for path in $targets; do
    has_own_mount "$path" || { is_bound "$path" && in_fstab "$path"; } || { echo "$path is not mounted from $root"; return 1; }
  done
}
