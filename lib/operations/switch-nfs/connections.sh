#!/bin/bash
# `rerouted` checks that this node's NFS connections go only to the new primary. A connection to the old one would hang for minutes and
# block new mounts.
: "${address?that volumes name}"
: "${old?address of the primary of before}"
: "${new?address of the primary}"

leading_to() { conntrack -L -p tcp -d "$address" --reply-src "$1" 2> /dev/null | grep .; }
rerouted() {
  timeout 5 bash -c ': < "/dev/tcp/$0/2049"' "$address" 2> /dev/null && leading_to "$new" > /dev/null || { echo "$address does not route to $new yet"; return 1; }
  ! leading_to "$old" > /dev/null || { echo "connections to $old are still open"; return 1; }
}
reroute() {
  # conntrack fails if no entry matches.
  conntrack -D -p tcp -d "$address" --reply-src "$old" > /dev/null 2>&1 || true
  rerouted
}
