#!/bin/bash
# Prints the soft limit of open files that containerd passes to new pods, or will after the install, and the highest limit that the host allows.
# containerd's own /proc entry would mislead: Go raises the soft limit for itself, and restores it for child processes.
: "${open_files?limit in the unit that Slipway installs}"

if [ -e /var/lib/slipway/stamps/container-runtime ]; then
  soft=$(systemctl show -p LimitNOFILESoft containerd)
else
  soft=$(grep -hs '^ *LimitNOFILE *=' /etc/systemd/system/containerd.service.d/*.conf | tail -n 1 | tr -d ' \r') || true
fi
soft=${soft#*=}
soft=${soft%:*}
echo "soft ${soft:-$open_files}"

ceiling=$(cat /proc/sys/fs/nr_open)
# Without CAP_SYS_RESOURCE, as in a system container, systemd can't exceed its own hard limit.
(ulimit -n "$ceiling") 2> /dev/null || ceiling=$(awk '/^Max open files/ { print $5 }' /proc/1/limits)
echo "ceiling $ceiling"
