#!/bin/bash
# Removes the host from /etc/hosts, and from the saved block that an install compares it with.
. lib/operations/remove-host/names.sh

for file in /etc/hosts /var/lib/slipway/hosts; do
  [ -f "$file" ] || continue
  without_host "$file" > /var/lib/slipway/hosts.new
  diff "$file" /var/lib/slipway/hosts.new || true
  # Write in place, because /etc/hosts may be a bind mount.
  cat /var/lib/slipway/hosts.new > "$file"
done
rm -f /var/lib/slipway/hosts.new
