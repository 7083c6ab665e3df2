#!/bin/bash
# `has_release` checks that all Rainbond pods run the target release. A Ready component may still run the old one.
: "${images?of the release}"
. lib/operations/upgrade-rainbond/images.sh

has_release() {
  local image found
  read_images || return 1
  for image in $images; do
    found=$(images_of "${image%:*}" | paste -sd ' ')
    [ "$found" = "$image" ] || { echo "expected only ${image##*/} to be running, found: ${found:-no pods}"; return 1; }
  done
}
