#!/bin/bash
# Makes a new host or a former primary the standby. Syncs overwrite its folder, so existing data is either backed up or stops the step.
: "${since?when the primary of the plan became it, seconds since the epoch; 0 for a new one}"
: "${primary?its name}"
. lib/modules/storage/nfs-server/roles.sh

mkdir -p "$path" $state
if [ ! -f "$path/.slipway-pair" ] && [ -n "$(find "$path" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit)" ]; then
  echo "$path is not empty, and the sync from $primary would delete its files. Move them elsewhere, then retry" >&2
  exit 1
fi
if [ "$(role)" = primary ]; then
  if [ "$(cat $state/since)" -gt "$since" ]; then
    echo "This host became the primary after $primary, so it has the newer data. Run Switch NFS to this host, which also corrects the plan" >&2
    exit 1
  fi
  # Hard links use no space, and are safe because rsync replaces files instead of modifying them.
  aside=$path/.slipway-set-aside/$(date -u +%Y%m%dT%H%M%SZ)
  mkdir -p "$aside"
  find "$path" -mindepth 1 -maxdepth 1 ! -name '.slipway-*' ! -name lost+found -exec cp -al -t "$aside" {} +
  echo "The data from this former primary is preserved in $aside"
fi
systemctl daemon-reload
follow
