#!/bin/bash
# Activates the restored data and starts etcd. The previous data is retained until the next successful restore.
. lib/operations/restore-etcd/places.sh

data=$(etcd_data)
kept=$data/slipway-before
if [ -d "$data/slipway-new/member" ]; then
  if [ -d "$data/member" ]; then
    if [ -f $home/unfinished ] && [ -d "$kept/member" ]; then
      # This data is from an interrupted restore. Keep the earlier copy for rollback.
      rm -rf "$data/member"
    else
      rm -rf "$kept"
      mkdir -m 0700 "$kept"
      touch $home/unfinished
      mv "$data/member" "$kept/member"
    fi
  fi
  mv "$data/slipway-new/member" "$data/member"
  rm -rf "$data/slipway-new"
  echo "The previous etcd data is saved in $kept"
fi
[ -d "$data/member" ] || { echo "$data contains no etcd data: start the restore again" >&2; exit 1; }
start_component etcd
