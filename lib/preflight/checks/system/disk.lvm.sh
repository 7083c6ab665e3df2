#!/bin/bash
# Prints `mount DEVICE MOUNT` for each data path, and `lv DEVICE PATH GROUP ATTRIBUTES SIZE FREE` for each logical volume.
: "${paths?data paths, one per line}"
. lib/hosts/mounts.sh

if command -v lvs > /dev/null; then
  while IFS= read -r data_path; do
    point=$(mount_of "$data_path")
    echo "mount $(mount_field SOURCE "$point") $point"
  done <<< "$paths"
  volumes=$(lvs --readonly --noheadings --nosuffix --units b -o lv_dm_path,lv_path,vg_name,lv_attr,lv_size,vg_free) || exit 1
  awk 'NF == 6 { print "lv", $1, $2, $3, $4, $5, $6 }' <<< "$volumes"
fi
echo end
