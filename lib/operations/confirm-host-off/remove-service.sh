#!/bin/bash
# Removes the service that untaints returning nodes, if this host has it.

if [ -e /etc/systemd/system/slipway-host-return.service ]; then
  systemctl disable --now --quiet slipway-host-return.service
  rm -f /etc/systemd/system/slipway-host-return.service /etc/slipway/host-return.sh
  systemctl daemon-reload
fi
