#!/bin/bash
# `disks_fit` checks that Rook can use this host's selected disks.
: "${chosen?paths of the disks, with blanks between}"
. lib/hosts/disks.sh

disks_fit() {
  local path all name content numbers
  # Only files older than the join are leftovers: this cluster's monitor starts on a replacement host immediately.
  if ! has_own_ceph && [ -n "$(find /var/lib/rook -mindepth 1 -name slipway-leftovers -prune -o ! -newer /etc/kubernetes/pki/ca.crt -print -quit 2> /dev/null)" ]; then
    echo '/var/lib/rook contains files from another Ceph cluster, which prevent the monitor from starting. If they are not needed, delete the directory'
    return 1
  fi
  all=$(list_disks)
  for path in $chosen; do
    read -r name _ content _ <<< "$(awk -v path="$path" 'index("," $4 ",", "," path ",")' <<< "$all")"
    [ -n "$name" ] || { echo "Disk $path not found. Run preflight again, then reselect the disks for this host"; return 1; }
    [ "$content" != used ] || { echo "$path is no longer empty: see lsblk -f /dev/$name. Nothing was written to it"; return 1; }
    read -r numbers < "/sys/block/$name/dev"
    [ -e "/run/udev/data/b$numbers" ] || { echo "udev has no record of $path, which Ceph requires: see systemctl status systemd-udevd"; return 1; }
  done
}
