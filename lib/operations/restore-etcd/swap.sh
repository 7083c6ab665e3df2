#!/bin/bash
# Puts the new data in place and starts etcd. What was there is kept until the next restore has succeeded.
. lib/operations/restore-etcd/places.sh

data=$(etcd_data)
kept=$data/slipway-before
if [ -d "$data/slipway-new/member" ]; then
  if [ -d "$data/member" ]; then
    if [ -f $home/unfinished ] && [ -d "$kept/member" ]; then
      # left by a restore that broke off; what was there before that one is the way back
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
