#!/bin/bash
# `take_new_disks` re-registers the data folder after a host is reinstalled or its disk is replaced, and discards the old disk's replicas.
# Otherwise Longhorn waits for the old disk forever. It rejects changes while busy, so call this until all disks are Ready.
: "${folder?with the copies, on each host}"

take_new_disks() {
  local seen node disk ready reason rest
  seen=$(disks) || return 1
  while read -r node disk ready reason rest; do
    [ "$ready $reason" = 'False DiskFilesystemChanged' ] || continue
    take_new_disk "$node" "$disk" < /dev/null || return 1
  done <<< "$seen"
}
take_new_disk() { # NODE DISK
  local longhorn=(kubectl -n longhorn-system) path reserved uuid seen lost copy volume
  seen=$("${longhorn[@]}" get nodes.longhorn.io "$1" -o "jsonpath={.spec.disks.$2.path} {.spec.disks.$2.storageReserved} {.status.diskStatus.$2.diskUUID}") || return 1
  read -r path reserved uuid <<< "$seen"
  # Leave disks that an administrator added unchanged.
  [ "${path%/}" = "$folder" ] && [ -n "$uuid" ] || return 0
  seen=$("${longhorn[@]}" get replicas.longhorn.io -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.volumeName} {.spec.diskID} healthy={.spec.healthyAt} failed={.spec.failedAt}{"\n"}{end}') || return 1
  lost=$(awk -v disk="$uuid" '$3 == disk { print $1, $2 }' <<< "$seen")
  while read -r copy volume; do
    [ -z "$copy" ] || awk -v volume="$volume" -v disk="$uuid" '$2 == volume && $3 != disk && $4 != "healthy=" && $5 == "failed=" { whole = 1 } END { exit !whole }' <<< "$seen" || {
      echo "The disk on $1 has changed, and no other host has a healthy replica of volume $volume. Reattach the original disk, or delete the volume's PersistentVolumeClaim"
      return 1
    }
  done <<< "$lost"
  "${longhorn[@]}" patch nodes.longhorn.io "$1" --type merge -p "{\"spec\": {\"disks\": {\"$2\": {\"allowScheduling\": false}}}}" > /dev/null || return 1
  while read -r copy volume; do
    [ -z "$copy" ] || "${longhorn[@]}" delete replicas.longhorn.io "$copy" --wait=false < /dev/null > /dev/null || return 1
  done <<< "$lost"
  "${longhorn[@]}" patch nodes.longhorn.io "$1" --type merge -p "{\"spec\": {\"disks\": {\"$2\": null,
    \"after-${uuid%%-*}\": {\"path\": \"$path\", \"diskType\": \"filesystem\", \"allowScheduling\": true, \"storageReserved\": $reserved}}}}" > /dev/null
}
