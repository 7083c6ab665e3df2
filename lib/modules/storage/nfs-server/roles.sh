#!/bin/bash
# `lead` and `follow` give a host its part in the pair, `leads` and `follows` ask for it. Only a secondary takes copies: so a primary that comes back after a switch overwrites nothing.
: "${path?the exported folder}"
state=/var/lib/slipway/nfs exports=/etc/exports.d/slipway.exports

role() { cat $state/role 2> /dev/null || true; }
note() { # FILE TEXT, also for after a power cut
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
  # what it has is a whole copy of that moment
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
