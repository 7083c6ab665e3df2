#!/bin/bash
# `rerouted`: new connections of this node to the volumes' address reach the new primary, and it has none to the old one. An old one would hang for minutes, and new mounts with it.
: "${address?that volumes name}"
: "${old?address of the primary of before}"
: "${new?address of the primary}"

leading_to() { conntrack -L -p tcp -d "$address" --reply-src "$1" 2> /dev/null | grep .; }
rerouted() {
  timeout 5 bash -c ': < "/dev/tcp/$0/2049"' "$address" 2> /dev/null && leading_to "$new" > /dev/null || { echo "$address does not route to $new yet"; return 1; }
  ! leading_to "$old" > /dev/null || { echo "connections to $old are still open"; return 1; }
}
reroute() {
  # it fails when there is none
  conntrack -D -p tcp -d "$address" --reply-src "$old" > /dev/null 2>&1 || true
  rerouted
}
