#!/bin/bash
# Prints the running release, and fails if it is newer than the target: database migrations can't be reversed.
: "${images?of the release that is to come}"
. lib/operations/upgrade-rainbond/images.sh

read_images
for image in $images; do
  for found in $(images_of "${image%:*}"); do
    echo "$found"
    newest=$(printf '%s\n' "${found##*:}" "${image##*:}" | sort -V | tail -n 1)
    [ "$newest" = "${image##*:}" ] || { echo "$found is newer than ${image##*:}, so nothing was changed. Choose the running release or a later one" >&2; exit 1; }
  done
done
