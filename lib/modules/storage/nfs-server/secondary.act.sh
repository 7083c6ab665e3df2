#!/bin/bash
# Makes this host the secondary: a new one, or the primary of before a switch. Copies overwrite its folder, so what else it has is refused or kept.
: "${since?when the primary of the plan became it, seconds since the epoch; 0 for a new one}"
: "${primary?its name}"
. lib/modules/storage/nfs-server/roles.sh

mkdir -p "$path" $state
if [ ! -f "$path/.slipway-pair" ] && [ -n "$(find "$path" -mindepth 1 -maxdepth 1 ! -name lost+found -print -quit)" ]; then
  echo "$path has files, needed an empty folder: the copy of $primary would delete them. Move them away, then retry" >&2
  exit 1
fi
if [ "$(role)" = primary ]; then
  if [ "$(cat $state/since)" -gt "$since" ]; then
    echo "This host became the primary after $primary, so its volumes are the newer ones. Run Switch NFS to this host; it corrects the plan" >&2
    exit 1
  fi
  # Links, which take no space: a copy replaces files, and never writes into them.
  aside=$path/.slipway-set-aside/$(date -u +%Y%m%dT%H%M%SZ)
  mkdir -p "$aside"
  find "$path" -mindepth 1 -maxdepth 1 ! -name '.slipway-*' ! -name lost+found -exec cp -al -t "$aside" {} +
  echo "What this host had as the primary is kept in $aside"
fi
systemctl daemon-reload
follow
