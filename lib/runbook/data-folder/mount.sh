#!/bin/bash
# Mounts the data disk and the folders on it, now and at every boot. Its lines in /etc/fstab have the option x-slipway.
. lib/runbook/data-folder/state.sh

refuse_problems() {
  local problems
  # The user has accepted these three risks in preflight.
  problems=$(data_problems | grep -vE '^(memory|root|boot) ' || true)
  [ -n "$problems" ] || return 0
  printf '%s\n' "The data folder $folder can't be used. Run preflight for the cause and the fix:" "$problems" >&2
  exit 1
}
add_to_fstab() { # SOURCE TARGET TYPE OPTIONS PASS
  if in_fstab "$2"; then return 0; fi
  [ -z "$(tail -c 1 /etc/fstab 2> /dev/null)" ] || echo >> /etc/fstab
  # nofail: with a dead disk the host still boots and accepts SSH.
  echo "$1 $2 $3 $4,nofail,x-slipway 0 $5" >> /etc/fstab
}

refuse_problems
if [ -n "$disk" ]; then
  if ! disk_mounted; then
    disk_formatted || { echo "Formatting $disk"; mkfs.ext4 -q -L $label "$disk" < /dev/null; }
    mkdir -p "$folder"
    mount "$disk" "$folder"
  fi
  findmnt --fstab -M "$folder" > /dev/null || add_to_fstab "UUID=$(blkid -p -s UUID -o value "$disk")" "$folder" ext4 defaults 2
  refuse_problems
fi
install -d -m 0755 "$root"
touch "$root/.slipway"
for path in $targets; do
  if has_own_mount "$path"; then echo "Skipping $path: it is already a separate mount"; continue; fi
  source=$(source_of "$path")
  if ! is_bound "$path"; then
    echo "Mounting $source at $path"
    mkdir -p "$source" "$path"
    [[ $path != */etcd ]] || chmod 0700 "$source"
    [[ $path != */artifacts ]] || find "$path" -mindepth 1 -maxdepth 1 -exec mv -t "$source" {} +
    # Use a separate peer group. Otherwise pod volumes propagate to the source, and the kubelet can't detach them.
    mount -o bind,private,shared "$source" "$path"
    ! command -v restorecon > /dev/null || restorecon -R "$path" || true
  fi
  add_to_fstab "$source" "$path" none "bind,private,shared,x-systemd.requires-mounts-for=$folder" 0
done
for unit in containerd kubelet; do
  mkdir -p /etc/systemd/system/$unit.service.d
  # Without the disk, these services would start with empty data folders.
  printf '[Unit]\nRequiresMountsFor=%s\nAssertPathExists=%s\n' "$targets" "$root/.slipway" > /etc/systemd/system/$unit.service.d/20-slipway-data.conf
done
systemctl daemon-reload
