# A second, empty disk for a host: a loop device on a sparse file. Hosts have no udev, so its node, its name and its record are made here.

loop_of() { losetup -nO NAME -j "$dir/hosts/$1/spare-disk" 2> /dev/null | head -1; }

# Writes what the host runs at its boot.
attach_disk() {
  local h=$dir/hosts/$1 device numbers id
  [ -f "$h/spare-disk" ] || return 0
  device=$(loop_of "$1")
  [ -n "$device" ] || device=$(losetup --find --show "$h/spare-disk") || die 'this machine has no free loop device'
  numbers=$(cat "/sys/block/${device##*/}/dev")
  id=disk/by-id/lab-$(cut -c1-8 "$h/root/etc/machine-id")
  cat > "$h/root/.lab/disk" <<D
mkdir -p /dev/disk/by-id /run/udev/data
[ -e $device ] || mknod $device b ${numbers/:/ }
[ -e /dev/fuse ] || mknod -m 666 /dev/fuse c 10 229
ln -sfn $device /dev/$id
printf 'S:$id\nI:1\nG:systemd\n' > /run/udev/data/b$numbers
D
}

add_disk() { # NODE [SIZE]
  ! is_vm "$1" || die "$1 is a virtual machine: only containers get a disk"
  truncate -s ">${2:-20G}" "$dir/hosts/$1/spare-disk"
  attach_disk "$1"
  [ "$(state_of "$1")" = off ] || ssh_to root "$(address "$1")" sh /.lab/disk
}

detach_disk() {
  local device
  [ -f "$dir/hosts/$1/spare-disk" ] || return 0
  device=$(loop_of "$1")
  [ -z "$device" ] || losetup --detach "$device"
}
