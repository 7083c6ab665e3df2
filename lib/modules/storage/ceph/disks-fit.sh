#!/bin/bash
# `disks_fit`: Rook may have this host's chosen disks, as they are at this moment.
: "${chosen?paths of the disks, with blanks between}"
. lib/hosts/disks.sh

disks_fit() {
  local path all name content numbers
  # from before the host joined: on one that replaces another, this cluster's monitor is there at once
  if ! has_own_ceph && [ -n "$(find /var/lib/rook -mindepth 1 ! -newer /etc/kubernetes/pki/ca.crt -print -quit 2> /dev/null)" ]; then
    echo 'Found files of another Ceph in /var/lib/rook, with which no monitor starts. If they are not needed, delete the folder'
    return 1
  fi
  all=$(list_disks)
  for path in $chosen; do
    read -r name _ content _ <<< "$(awk -v path="$path" 'index("," $4 ",", "," path ",")' <<< "$all")"
    [ -n "$name" ] || { echo "Found no disk $path. Check the hosts again, and choose its disks anew"; return 1; }
    [ "$content" != used ] || { echo "$path is not empty any more: see lsblk -f /dev/$name. Nothing was written to it"; return 1; }
    read -r numbers < "/sys/block/$name/dev"
    [ -e "/run/udev/data/b$numbers" ] || { echo "udev does not know $path, and Ceph asks it: see systemctl status systemd-udevd"; return 1; }
  done
}
