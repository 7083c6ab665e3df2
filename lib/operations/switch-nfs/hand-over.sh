#!/bin/bash
# The primary stops serving, copies for the last time and becomes the secondary. When that copy fails it serves on.
. lib/modules/storage/nfs-server/roles.sh
. lib/modules/storage/nfs-server/copy.sh

if [ "$(role)" = primary ]; then
  trap 'serve; systemctl start slipway-nfs-copy.service' EXIT
  systemctl stop slipway-nfs-copy.service
  echo 'Copying the data while clients are still writing'
  copy_once >&2
  stop_serving
  echo 'Copying the changes made during the first copy'
  copy_once >&2
  trap - EXIT
fi
follow
