#!/bin/bash
# Prints the hypervisor, the disks and their udev names based on serial numbers.
: "${containers?kinds of containers, as systemd-detect-virt(1) calls them}"
. lib/hosts/readings.sh

see_virtualization
vm=$virtualization
disks=(/sys/block/sd*)
# In a container, detect the hypervisor separately. It matters only if there are such disks.
if [[ " $containers " == *" $vm "* ]] && [ -e "${disks[0]}" ]; then vm=$(systemd-detect-virt --vm); fi
echo "vm $vm"
for disk in "${disks[@]}"; do [ ! -e "$disk" ] || echo "disk ${disk##*/}"; done
for id in /dev/disk/by-id/wwn-* /dev/disk/by-id/scsi-3*; do [ ! -e "$id" ] || echo "id ${id##*/}"; done
