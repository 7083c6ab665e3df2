#!/bin/bash
# Makes this host the primary of a new NFS pair, or updates the existing primary's settings.
: "${secondary?its name}"
. lib/runbook/wait-for.sh
. lib/modules/storage/nfs-server/roles.sh
. lib/modules/storage/nfs-server/copy.sh

mkdir -p "$path" $state
if [ ! -s "$mark" ]; then
  wait_for 60 "$secondary to accept rsync connections" their_mark
  if [ -s $state/theirs ]; then
    echo "$secondary has the NFS volumes, but $path on this host does not. Mount the data disk and retry. If the disk is lost, run Switch NFS to $secondary" >&2
    exit 1
  fi
  note "$mark" "$(cat /proc/sys/kernel/random/uuid)"
fi
[ -f $state/since ] || note $state/since "$(date +%s)"
systemctl daemon-reload
lead
