#!/bin/bash
# Removes the timer that limits build caches, if this host has it.

if [ -e /etc/systemd/system/slipway-build-cache.timer ]; then
  systemctl disable --now --quiet slipway-build-cache.timer
  rm -f /etc/systemd/system/slipway-build-cache.{timer,service} /etc/slipway/build-cache.sh
  systemctl daemon-reload
fi
