#!/bin/bash
# `list_disks` prints one line per candidate storage disk: name, bytes, content, comma-separated paths, model. The content is `empty`,
# `ceph` (this cluster's) or `used`. An unreadable disk counts as used.

ceph_stamp=/var/lib/slipway/stamps/ceph
has_own_ceph() { cmp -s "$ceph_stamp" /etc/kubernetes/pki/ca.crt; }
content_of() {
  local part head status=0
  for part in "/sys/block/$1/$1"* "/sys/block/$1/holders/"*; do
    [ ! -e "$part" ] || { echo used; return; }
  done
  # blkid recognizes Ceph only since util-linux 2.33, and reports an unreadable disk as empty.
  head=$(timeout 2 od -An -N22 -tx1 -w22 "/dev/$1" 2> /dev/null) || head=
  case ${head// /} in
    '') echo used; return ;;
    626c756573746f726520626c6f636b20646576696365) if has_own_ceph; then echo ceph; else echo used; fi; return ;;
  esac
  timeout 2 blkid -p "/dev/$1" > /dev/null 2>&1 || status=$?
  if [ "$status" = 2 ]; then echo empty; else echo used; fi
}
list_disks() {
  local folder name sectors fixed link content model until=$((SECONDS + 6))
  local -A paths=()
  # Persistent paths: names such as sdb can change at boot.
  while read -r link name; do
    [[ $name == *\ * || $link == *,* ]] || paths[${name##*/}]+=$link,
  done < <(find /dev/disk/by-id /dev/disk/by-path -type l -printf '%p %l\n' 2> /dev/null | sort)
  for folder in /sys/block/*; do
    name=${folder##*/}
    case $name in zram* | ram* | nbd* | rbd* | fd* | sr* | dm-* | md* | drbd*) continue ;; esac
    [ -b "/dev/$name" ] || continue
    read -r sectors < "$folder/size" && [ "$sectors" -gt 0 ] || continue
    read -r fixed < "$folder/ro" && [ "$fixed" = 0 ] || continue
    read -r fixed < "$folder/removable" && [ "$fixed" = 0 ] || continue
    # Limit the total time, because each dead SAN path waits for a timeout.
    content=used
    [ "$SECONDS" -ge "$until" ] || content=$(content_of "$name")
    model=
    [ ! -r "$folder/device/model" ] || read -r model < "$folder/device/model" || true
    echo "$name $((sectors * 512)) $content ${paths[$name]-}/dev/$name $model"
  done
}
