#!/bin/bash
# Prints the MAC addresses of physical interfaces and of the one with the internal address. Docker and libvirt bridges are skipped, because
# theirs often repeat across hosts.
: "${address?the internal address of the host}"
. lib/hosts/readings.sh

declare -A carries
see_addresses
while read -r _ link _ found _; do [ "${found%%/*}" != "$address" ] || carries[${link%%@*}]=1; done <<< "$addresses"
for link in /sys/class/net/*; do
  name=${link##*/}
  [ -e "$link/device" ] || [ -n "${carries[$name]-}" ] || continue
  { IFS= read -r mac < "$link/address"; } 2> /dev/null && echo "mac $mac $name"
done
