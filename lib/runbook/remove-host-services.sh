#!/bin/bash
# Removes the services of host-service.ts that this host has.

for service in host-return volume-failover; do
  [ -e "/etc/systemd/system/slipway-$service.service" ] || continue
  systemctl disable --now --quiet "slipway-$service.service"
  rm -f "/etc/systemd/system/slipway-$service.service" "/etc/slipway/$service.sh"
  systemctl daemon-reload
done
