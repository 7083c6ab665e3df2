#!/bin/bash
# Starts Keepalived, or makes it load its configuration.

systemctl enable --quiet keepalived
# Reload, because a restart would release the virtual IP on all hosts at once.
was_active=$(systemctl is-active keepalived || true)
systemctl reload-or-restart keepalived
if [ "$was_active" = active ]; then
  # a reload only sends a signal: Keepalived exits afterwards when it rejects the file
  sleep 3
  systemctl is-active --quiet keepalived || { echo 'Keepalived rejected its configuration: see journalctl -u keepalived' >&2; exit 1; }
fi
echo 'Keepalived has loaded its configuration'
