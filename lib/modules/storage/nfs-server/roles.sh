#!/bin/bash
# `lead` and `follow` set the host's role in the NFS pair; `leads` and `follows` check it. Only a standby accepts syncs, so an old primary
# that returns after a switch can't overwrite data.
: "${path?the exported folder}"
state=/var/lib/slipway/nfs exports=/etc/exports.d/slipway.exports

role() { cat $state/role 2> /dev/null || true; }
note() { # FILE TEXT: writes durably
  echo "$2" > "$1.new"
  sync "$1.new"
  mv "$1.new" "$1"
  sync "${1%/*}"
}
runs() { systemctl is-active --quiet "$1" || { echo "$1 is not running: see journalctl -u $1"; return 1; }; }
exported() { exportfs -s | awk -v path="$path" '$1 == path { found = 1 } END { exit !found }'; }
serve() {
  modprobe nfsd || { echo 'Could not load the kernel module nfsd, which the NFS server requires' >&2; return 1; }
  install -D -m 0644 /etc/slipway/nfs/exports $exports
  systemctl enable --now --quiet nfs-server.service
  exportfs -ra
}
stop_serving() {
  rm -f $exports
  exportfs -ra
}

lead() {
  systemctl disable --now --quiet slipway-nfs-receive.service
  rm -f "$path/.slipway-copied" $state/problem $state/copied
  note $state/role primary
  serve
  systemctl enable --quiet slipway-nfs-copy.service
  systemctl restart slipway-nfs-copy.service
}
leads() {
  [ "$(role)" = primary ] || { echo 'this host is not the NFS primary'; return 1; }
  runs nfs-server.service && runs slipway-nfs-copy.service || return 1
  cmp -s /etc/slipway/nfs/exports $exports && exported || { echo "$path is not exported"; return 1; }
}
follow() {
  systemctl disable --now --quiet slipway-nfs-copy.service
  stop_serving
  # A demoted primary has a complete copy as of its last sync.
  [ ! -f $state/copied ] || [ "$(role)" != primary ] || cp -p $state/copied "$path/.slipway-copied"
  note $state/role secondary
  systemctl enable --quiet slipway-nfs-receive.service
  systemctl restart slipway-nfs-receive.service
}
follows() {
  [ "$(role)" = secondary ] || { echo 'this host is not the NFS secondary'; return 1; }
  ! exported || { echo "$path is still exported"; return 1; }
  runs slipway-nfs-receive.service
}
