#!/bin/bash
# `in_step`: 0 when the primary's last copy was whole, else why not.
in_step() {
  local state=/var/lib/slipway/nfs
  systemctl is-active --quiet slipway-nfs-copy.service || { echo 'slipway-nfs-copy.service is not running'; return 1; }
  [ ! -f $state/problem ] || { cat $state/problem; return 1; }
  [ -f $state/copied ] || { echo 'the initial sync has not finished yet'; return 1; }
}
