#!/bin/bash
# Prints the name servers in the resolv.conf that the kubelet passes to pods.
: "${file?the file, empty for the one that kubeadm chooses}"
. lib/hosts/readings.sh

if [ -z "$file" ]; then
  file=/etc/resolv.conf
  # With systemd-resolved, use its upstream servers.
  resolved=/run/systemd/resolve/resolv.conf
  see_processes
  if [[ $processes == *' systemd-resolve'$'\n'* ]] && [ -e $resolved ]; then file=$resolved; fi
fi
if [ -r "$file" ]; then
  echo "read $file"
  while read -r word server _ || [ -n "$word" ]; do [ "$word" != nameserver ] || echo "server $server"; done < "$file"
else
  echo "missing $file"
fi
echo end
