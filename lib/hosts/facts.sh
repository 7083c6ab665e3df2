#!/bin/bash
# Prints the host's facts in sections that start with `@@name`. It waits for a line of input before reading the clock, so that the round
# trip excludes the startup of sudo and bash. A failed or missing command leaves its section empty, which means unknown. It reads only local
# file systems, and sets timeouts on commands that can hang (a dead NFS server, a busy D-Bus).

echo "@@go"; IFS= read -r _
# Unix time in milliseconds. EPOCHREALTIME requires bash 5.0.
echo "@@clock"; if [ -n "${EPOCHREALTIME-}" ]; then now=${EPOCHREALTIME/./}; echo "${now%???}"; else date +%s%3N; fi
. lib/hosts/readings.sh
. lib/hosts/disks.sh
. lib/hosts/firewalls.sh

# Programs that checks and runbooks look for.
tools='
  zstd tar curl conntrack socat iptables ip ss modprobe mount chronyc chronyd timedatectl keepalived
  containerd kubelet kubeadm kubectl helm crictl openssl systemctl swapoff apt-get dpkg dnf yum rpm
'
# Files left by earlier installations.
leftovers='
  /etc/kubernetes/admin.conf /etc/kubernetes/kubelet.conf /etc/kubernetes/manifests/* /var/lib/etcd/member
  /var/lib/kubelet/config.yaml /etc/cni/net.d/* /etc/rancher/rke2 /etc/rancher/k3s /var/lib/rancher
  /etc/keepalived/keepalived.conf /opt/rainbond
'

echo "@@hostname"; see_node; echo "$node"
echo "@@os-release"; print_os
echo "@@kernel"; see_release; echo "$release"
echo "@@machine"; see_machine; echo "$machine"
echo "@@cpus"; see_cpus; echo "$cpus"
echo "@@meminfo"; while IFS= read -r line; do case $line in MemTotal:*|SwapTotal:*) printf '%s\n' "$line" ;; esac; done < /proc/meminfo
echo "@@disks"; timeout 5 lsblk -bdnP -o NAME,SIZE,ROTA,TYPE,MODEL 2> /dev/null
echo "@@whole-disks"; list_disks 2> /dev/null
echo "@@filesystems"; timeout 5 df -l -B1 --output=source,fstype,size,avail,target 2> /dev/null
echo "@@addresses"; see_addresses; printf '%s\n' "$addresses"
echo "@@route"; see_routes; printf '%s' "${routes-}"
echo "@@routes"; ip -o -4 route show table all type unicast 2> /dev/null | head -n 1000
echo "@@resolvers"; for path in /etc/resolv.conf /run/systemd/resolve/resolv.conf; do [ ! -r $path ] || print_file $path; done
echo "@@vmxnet"; compgen -G '/sys/bus/pci/drivers/vmxnet3/*/net'
echo "@@time"; see_clock; printf '%s\n' "$clock_synchronized"
echo "@@localtime"; see_zone_link; if [ -n "$zone_link" ]; then printf '%s\n' "$zone_link"; elif [ -r /etc/timezone ]; then IFS= read -r line < /etc/timezone; echo "zoneinfo/$line"; fi
echo "@@cgroup"; if [ -e /sys/fs/cgroup/cgroup.controllers ]; then echo cgroup2fs; elif [ -d /sys/fs/cgroup/memory ] || [ -d /sys/fs/cgroup/systemd ]; then echo tmpfs; fi
echo "@@systemd"; see_manager; if [ -n "$manager" ]; then printf '%s\n' "$manager"; else systemctl --version 2> /dev/null; fi
echo "@@machine-id"; [ ! -r /etc/machine-id ] || print_file /etc/machine-id
# sudo removes the variable, but an ancestor of this shell has it
echo "@@ssh"; connection=${SSH_CONNECTION-} ancestor=$PPID
while [ -z "$connection" ] && [ "$ancestor" -gt 1 ] && [ -r "/proc/$ancestor/environ" ]; do
  while IFS= read -r -d '' line; do case $line in SSH_CONNECTION=*) connection=${line#*=} ;; esac; done < "/proc/$ancestor/environ"
  IFS= read -r line < "/proc/$ancestor/stat" || break
  line=${line##*) }; line=${line#* }; ancestor=${line%% *}
done 2> /dev/null
printf '%s\n' "$connection"
echo "@@tools"
for tool in $tools; do printf '%s ' "$tool"; type -P "$tool" || echo; done
echo "@@units"; print_unit_states
echo "@@firewalls"; print_firewalls
echo "@@listening"; see_listening; printf '%s\n' "${listening-}"
echo "@@in-pods"; grep -lsE '/kubepods(\.slice)?/' /proc/[0-9]*/cgroup
echo "@@leftovers"
for path in $leftovers; do [ -e "$path" ] && printf '%s\n' "$path"; done
echo "@@end"
