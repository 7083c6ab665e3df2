#!/bin/bash
# `release_data_folder` undoes the step data-folder, by its lines in /etc/fstab. It deletes only empty folders and Slipway's uploads: the cluster's
# data is gone by then, and everything else on the disk is the site's.

release_data_folder() {
  local source point type table root=
  rm -f /etc/systemd/system/{containerd,kubelet}.service.d/20-slipway-data.conf
  rmdir /etc/systemd/system/{containerd,kubelet}.service.d 2> /dev/null || true
  # Process the entries in reverse, so that the disk is unmounted last.
  while read -r source point type _; do
    if [ "$type" != none ] && [ -n "$(find "$point/" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit)" ]; then
      echo "$point contains other files, so it was not unmounted"
      continue
    fi
    if mountpoint -q "$point"; then
      umount "$point" || { echo "$point is in use. Stop the processes that use it, then retry" >&2; return 1; }
    fi
    rmdir "$point" 2> /dev/null || true
    if [ "$type" = none ]; then
      root=${source%/*}
      [[ $point != */artifacts ]] || rm -rf --one-file-system "$source"
      [ ! -d "$source" ] || rmdir "$source" 2> /dev/null || echo "$source is not empty, so it was not deleted"
      if [ "$(ls -A "$root" 2> /dev/null)" = .slipway ]; then rm "$root/.slipway"; rmdir "$root"; fi
    fi
    table=$(awk -v point="$point" '!($2 == point && $4 ~ /,x-slipway$/)' /etc/fstab)
    printf '%s\n' "$table" > /etc/fstab
  done < <(awk '$1 !~ /^#/ && $4 ~ /,x-slipway$/' /etc/fstab 2> /dev/null | tac)
}
