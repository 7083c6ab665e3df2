#!/bin/bash
# `restore_original` puts back what the first install replaced.
. lib/runbook/kubernetes/original-state.sh

restore_original() {
  local path unit name
  [ -d $original ] || { echo 'The original host settings were not recorded, so the hostname, SELinux and firewalld were not restored'; return 0; }
  for path in "${replaced_files[@]}"; do
    # What still exists was never replaced, and the site may have edited it since.
    [ -e "$path" ] || [ ! -e "$original/files$path" ] || { mkdir -p "${path%/*}"; cp -aT "$original/files$path" "$path"; }
  done
  name=$(cat $original/hostname)
  if [ "$(hostname)" != "$name" ]; then
    echo "$name" > /etc/hostname
    hostnamectl set-hostname "$name" 2> /dev/null || hostname "$name"
  fi
  if [ -f $original/selinux ]; then
    replace_selinux_mode permissive enforcing -i --follow-symlinks /etc/selinux/config
    setenforce 1 || echo 'SELinux will return to enforcing mode at the next reboot'
  fi
  systemctl daemon-reload
  while read -r unit; do
    systemctl enable --now --quiet "$unit" < /dev/null || echo "$unit was running before the install but failed to start: see journalctl -u $unit"
  done < $original/units
}
