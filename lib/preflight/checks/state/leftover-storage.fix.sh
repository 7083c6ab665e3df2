#!/bin/bash
# `move_storage_data FOLDER…` moves another cluster's data out of these folders. The caller includes put-aside.sh.

move_storage_data() {
  local folder entry
  # A node whose containers are only stopped still needs its data.
  if [ -e /etc/kubernetes/kubelet.conf ]; then
    echo 'This host is still a Kubernetes node, so its data was not moved. If that cluster is no longer needed, fix leftover.k8s first' >&2
    exit 1
  fi
  install -d /var/lib/slipway
  for folder; do
    [ -d "$folder" ] || continue
    (
      # Data on a separate disk stays there: copying it could fill the system disk.
      [ "$(stat -c %m "$folder/")" = "$(stat -c %m /var/lib/slipway/)" ] || aside=$folder/slipway-leftovers/${aside##*/}
      for entry in "$folder"/*; do
        case $entry in */lost+found | */slipway-leftovers) ;; *) put_aside "$entry" ;; esac
      done
    )
  done
}
