#!/bin/bash
# Stops the export, syncs once more and demotes the primary. If the sync fails, the primary resumes serving.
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
