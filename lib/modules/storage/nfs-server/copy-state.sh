#!/bin/bash
# `in_step` succeeds if the primary's last sync completed, and otherwise prints the reason.
in_step() {
  local state=/var/lib/slipway/nfs
  systemctl is-active --quiet slipway-nfs-copy.service || { echo 'slipway-nfs-copy.service is not running'; return 1; }
  [ ! -f $state/problem ] || { cat $state/problem; return 1; }
  [ -f $state/copied ] || { echo 'the initial sync has not finished yet'; return 1; }
}
