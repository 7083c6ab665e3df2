#!/bin/bash
# Looks for the running kernel's configuration in the places where kubeadm does. Prints `present` or `missing`, and a path.
. lib/hosts/readings.sh

see_release
for file in /proc/config.gz {/boot,/usr/lib/ostree-boot,/usr/lib/kernel}/"config-$release" "/usr/lib/modules/$release/config" \
  /usr/src/linux{,"-$release","-headers-$release"}/.config "/lib/modules/$release/build/.config"; do
  if [ -s "$file" ]; then echo "present $file"; exit; fi
done
# kubeadm loads this module itself.
if modprobe -n configs 2> /dev/null; then echo 'present /proc/config.gz'; else echo "missing /boot/config-$release"; fi
