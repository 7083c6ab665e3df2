#!/bin/bash
# Loads a static hostPath or local volume with the transfer's `load_folder`. A folder that has files is never overwritten: it has outlived
# the old cluster and may be newer than the backup, or it belongs to the system.
: "${static_folder?the path of the PersistentVolume}"
: "${kept_marker?a file that exists afterwards if the backup was not loaded}"

rm -f "$kept_marker"
# Beside the folder, so that a fragment is recognized after a reset too.
marker=${static_folder%/}.slipway-loading
mkdir -p -- "$static_folder"
content=$(find "$static_folder/" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit)
if [ -n "$content" ] && [ ! -e "$marker" ]; then
  check_saved_folder
  install -D -m 600 /dev/null "$kept_marker"
  echo "Warning: $static_folder already contains files, which are kept. To replace them with the backup, restore this volume afterwards"
else
  touch -- "$marker"
  load_folder "$static_folder"
  rm -- "$marker"
fi
