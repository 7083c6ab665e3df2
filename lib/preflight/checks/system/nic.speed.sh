#!/bin/bash
# Prints the IP addresses and each interface's reported link speed.
. lib/hosts/readings.sh

see_addresses; printf '%s\n' "$addresses"
for file in /sys/class/net/*/speed; do
  name=${file%/speed}
  { read -r speed < "$file"; } 2> /dev/null || speed=unknown
  echo "speed ${name##*/} $speed"
done
