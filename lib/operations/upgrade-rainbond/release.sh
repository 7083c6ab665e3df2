#!/bin/bash
# `has_release`: every part of Rainbond runs in the release, and no pod of another one is left. A component that says Ready may still be the old one.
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
