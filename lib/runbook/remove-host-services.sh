#!/bin/bash
# Removes the services of host-service.ts and volumes/temporary.sh that this host has.

for service in host-return volume-failover backup-leases; do
  [ -e "/etc/systemd/system/slipway-$service.service" ] || continue
  systemctl disable --now --quiet "slipway-$service.service"
  rm -f "/etc/systemd/system/slipway-$service.service" "/etc/slipway/$service.sh"
  systemctl daemon-reload
done
rm -rf /var/lib/slipway/leases
