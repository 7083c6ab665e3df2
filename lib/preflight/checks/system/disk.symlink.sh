#!/bin/bash
# Prints each folder's real path, resolving only those that contain a symlink.
: "${folders?folders, with blanks between them}"

for folder in $folders; do
  real=$folder path=$folder
  while [ -n "$path" ]; do
    if [ -L "$path" ]; then real=$(readlink -m -- "$folder"); break; fi
    path=${path%/*}
  done
  printf '%s\n' "$real"
done
