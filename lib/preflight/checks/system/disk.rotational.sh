#!/bin/bash
# Reports whether a folder's disk is rotational. Finds the device in /sys by number, or by name for Btrfs, whose device numbers are virtual.
: "${folder?where the data will be}"
. lib/hosts/readings.sh

see_filesystems "$folder"
nearest_folder "$folder"
read -r source _ _ _ _ _ mount <<< "${filesystem_rows[$nearest]}"
[ -n "$mount" ] || exit 1
device=
while read -r _ _ number _ place _; do [ "$place" != "$mount" ] || device=$number; done < /proc/self/mountinfo
major=${device%:*} minor=${device#*:}
if [ "$major" = 0 ]; then
  device=$source
  if [ -b "$device" ]; then read -r major minor < <(stat -L -c '%t %T' "$device"); major=$((16#$major)) minor=$((16#$minor)); fi
fi
disk=/sys/dev/block/$major:$minor
# a partition has no queue of its own; its disk is the folder above
[ -e "$disk/queue/rotational" ] || disk=$disk/..
if [ -r "$disk/queue/rotational" ]; then
  read -r turns < "$disk/queue/rotational"
  while IFS= read -r line; do case $line in DEVNAME=*) device=${line#DEVNAME=} ;; esac; done < "$disk/uevent"
  echo "rotational $turns ${device##*/}"
else
  echo "unknown $device"
fi
