#!/bin/bash
# Prints the file system type of containerd's data folder, and its parameters if it is XFS.
: "${folder?where the data of containerd will be}"
. lib/hosts/readings.sh

see_filesystems "$folder"
nearest_folder "$folder"
read -r _ kind _ _ _ _ mount <<< "${filesystem_rows[$nearest]}"
[ -z "$kind" ] || echo "type $kind"
if [ "$kind" = xfs ]; then
  if type -P xfs_info > /dev/null; then xfs_info "$mount"; else echo 'no xfs_info'; fi
fi
