#!/bin/bash
# Shared, read-only host queries (bash 4.2 or later). Each `see_…` function caches its result in a variable. They read kernel files where
# possible, because starting a program costs more than most of these queries.

# The cache variables.
readings=(
  release node machine cpus processes addresses routes zone_link listening virtualization manager
  unit_states unit_folders asked_units filesystem_rows filesystems_head asked_folders clock_synchronized
)
unset "${readings[@]}"
# Ignored by older versions of systemd.
export SYSTEMD_BUS_TIMEOUT=5s

# Units that facts and checks need, fetched in a single systemctl call.
known_units='
  chronyd.service chrony.service systemd-timesyncd.service ntpd.service ntp.service ntpsec.service
  openntpd.service docker.service crio.service containerd.service kubelet.service etcd.service
  keepalived.service k3s.service k3s-agent.service rke2-server.service rke2-agent.service
  firewalld.service ufw.service NetworkManager.service nm-cloud-setup.service
'
# See "Unit File Load Path" in systemd.unit(5). The cgroup folders (v2, v1 and hybrid) reveal units that still run after their file was
# removed.
unit_places='
  /etc/systemd/system.control /run/systemd/system.control /run/systemd/transient
  /run/systemd/generator.early /etc/systemd/system /etc/systemd/system.attached /run/systemd/system
  /run/systemd/system.attached /run/systemd/generator /usr/local/lib/systemd/system
  /usr/lib/systemd/system /lib/systemd/system /run/systemd/generator.late
  /sys/fs/cgroup/system.slice /sys/fs/cgroup/systemd/system.slice
  /sys/fs/cgroup/unified/system.slice
'

# $release: the kernel release
see_release() { [ -n "${release-}" ] || IFS= read -r release < /proc/sys/kernel/osrelease; }
# $node: the host's name
see_node() { [ -n "${node-}" ] || IFS= read -r node < /proc/sys/kernel/hostname; }
# $machine: as uname -m
see_machine() { [ -n "${machine-}" ] || machine=$(uname -m); }
# $cpus: the number of online CPUs
see_cpus() {
  [ -z "${cpus-}" ] || return 0
  local online range first last
  cpus=0
  IFS= read -r online < /sys/devices/system/cpu/online || [ -n "$online" ] || { cpus=$(getconf _NPROCESSORS_ONLN); return; }
  local IFS=,
  for range in $online; do first=${range%-*} last=${range#*-}; cpus=$((cpus + last - first + 1)); done
}
# Like cat FILE, without starting a process.
print_file() { local line; while IFS= read -r line || [ -n "$line" ]; do printf '%s\n' "$line"; done < "$1"; }
# Prints os-release, plus a line for the package manager if the host has exactly one.
print_os() {
  local managers=
  if [ -r /etc/os-release ]; then print_file /etc/os-release; else print_file /usr/lib/os-release; fi
  if [ -x /usr/bin/apt-get ] && [ -s /var/lib/dpkg/status ]; then managers+=apt; fi
  if [ -x /usr/bin/dnf ] || [ -x /usr/bin/yum ]; then managers+=dnf; fi
  echo "SLIPWAY_MANAGER=$managers"
}
# $processes: one `PID NAME` line per process. The kernel truncates names to 15 characters.
see_processes() {
  [ -z "${processes-}" ] || return 0
  local comm name
  # Ignore processes that exit during the loop.
  { for comm in /proc/[0-9]*/comm; do
    IFS= read -r name < "$comm" || continue
    comm=${comm#/proc/}
    processes+="${comm%/comm} $name"$'\n'
  done; } 2> /dev/null
}
# $addresses: one line per IP address
see_addresses() { [ -n "${addresses-}" ] || addresses=$(ip -o addr show 2>/dev/null); }
# $routes: the main table's default routes, in the format of `ip route`. Fails if they can't be read.
see_routes() {
  [ -z "${routes+x}" ] || return 0
  [ -r /proc/net/route ] || return 1
  local interface destination gateway mask via
  routes=
  while read -r interface destination gateway _ _ _ _ mask _; do
    if [ "$destination$mask" != 0000000000000000 ] || [ "$interface" = '*' ]; then continue; fi
    # The address is hexadecimal, in host byte order.
    printf -v via 'via %d.%d.%d.%d ' "0x${gateway:6:2}" "0x${gateway:4:2}" "0x${gateway:2:2}" "0x${gateway:0:2}"
    [ "$gateway" != 00000000 ] || via=
    routes+="default ${via}dev $interface"$'\n'
  done < /proc/net/route
}
# $zone_link: the target of /etc/localtime, or empty if it isn't a symlink
see_zone_link() { [ -n "${zone_link+x}" ] || zone_link=$(readlink /etc/localtime); }
# $listening: listening sockets and their processes. Fails if they can't be read.
see_listening() { [ -n "${listening+x}" ] || listening=$(ss -H -lntup 2>/dev/null) || { unset listening; return 1; }; }
# $virtualization: as systemd-detect-virt
see_virtualization() {
  [ -z "${virtualization-}" ] || return 0
  # systemd records the container type here. It takes precedence over the hypervisor.
  if [ -s /run/systemd/container ]; then read -r virtualization < /run/systemd/container || [ -n "$virtualization" ]
  else virtualization=$(systemd-detect-virt 2>/dev/null); fi
}
# $manager: systemd's own properties
see_manager() { [ -n "${manager-}" ] || manager=$(systemctl show -p Version -p Environment 2>/dev/null); }
# UNIT: succeeds if it has a unit file or a cgroup.
may_have_unit() {
  local folder
  if [ -z "${unit_folders+x}" ]; then
    unit_folders=()
    for folder in $unit_places; do
      # On most systems, /lib is a symlink to /usr/lib.
      if [ -d "$folder" ] && ! { [ "$folder" = /lib/systemd/system ] && [ -L /lib ]; }; then unit_folders+=("$folder"); fi
    done
  fi
  for folder in "${unit_folders[@]}"; do
    if [ -e "$folder/$1" ] || [ -L "$folder/$1" ]; then return 0; fi
  done
  return 1
}
# UNIT…: caches LoadState, ActiveState and UnitFileState in unit_states. Queries only units that have a file or a cgroup.
see_units() {
  local unit line at=0 wanted=()
  declare -gA unit_states
  for unit in "$@" ${asked_units-$known_units}; do
    [ -z "${unit_states[$unit]+x}" ] || continue
    if [ -d /run/systemd/system ] && ! may_have_unit "$unit"; then
      unit_states[$unit]=$'LoadState=not-found\nActiveState=inactive\nUnitFileState='
    else
      unit_states[$unit]=
      wanted+=("$unit")
    fi
  done
  asked_units=
  if [ ${#wanted[@]} -gt 0 ]; then
    while IFS= read -r line; do
      if [ -n "$line" ]; then unit_states[${wanted[at]-none}]+=${line}$'\n'; else at=$((at + 1)); fi
    done <<< "$(systemctl show -p LoadState -p ActiveState -p UnitFileState "${wanted[@]}" 2>/dev/null)"
  fi
}
# UNIT…: prints their properties. Fails if systemd didn't respond.
print_units() {
  local unit
  see_units "$@"
  for unit in "$@"; do
    [ -n "${unit_states[$unit]}" ] || return 1
    printf '%s\n\n' "${unit_states[$unit]%$'\n'}"
  done
}
# Prints NAME LOAD ACTIVE for each existing unit.
print_unit_states() {
  local folder unit load active _
  see_units
  for folder in "${unit_folders[@]}"; do
    for unit in "$folder"/k3s*.service "$folder"/rke2-*.service; do
      if [ -e "$unit" ]; then see_units "${unit##*/}"; fi
    done
  done
  for unit in "${!unit_states[@]}"; do
    IFS=$'\n' read -r -d '' load active _ <<< "${unit_states[$unit]}"
    [ "$load" = LoadState=not-found ] || echo "$unit ${load#*=} ${active#*=}"
  done
}
# FOLDER…: caches df rows in filesystem_rows. df gets explicit paths, so that an unrelated dead NFS mount can't block it.
see_filesystems() {
  local folder rows line at=0 wanted=()
  declare -gA filesystem_rows
  for folder in "$@" ${asked_folders-/ /var/lib /var/lib/containerd /var/lib/kubelet /var/lib/etcd}; do
    nearest_folder "$folder"
    [ -n "${filesystem_rows[$nearest]+x}" ] || { filesystem_rows[$nearest]=; wanted+=("$nearest"); }
  done
  asked_folders=
  if [ ${#wanted[@]} -gt 0 ]; then
    rows=$(timeout 5 df -P -T -B1 -- "${wanted[@]}")
    while IFS= read -r line; do
      if [ $at = 0 ]; then filesystems_head=$line; else filesystem_rows[${wanted[at - 1]}]=$line; fi
      at=$((at + 1))
    done <<< "$rows"
    # If a row is missing, the others can't be matched to their folders.
    [ $at = $((${#wanted[@]} + 1)) ] || for folder in "${wanted[@]}"; do filesystem_rows[$folder]=; done
  fi
}
# FOLDER…: prints the df row of each folder, or of its nearest existing ancestor.
print_filesystems() {
  local folder
  see_filesystems "$@"
  printf '%s\n' "$filesystems_head"
  for folder in "$@"; do nearest_folder "$folder"; printf '%s\n' "${filesystem_rows[$nearest]}"; done
}
# FOLDER: sets $nearest to the folder or its nearest existing ancestor.
nearest_folder() {
  nearest=$1
  until [ -e "$nearest" ]; do nearest=${nearest%/*}; [ -n "$nearest" ] || nearest=/; done
}
# $clock_synchronized: yes or no, according to the kernel
see_clock() {
  [ -z "${clock_synchronized-}" ] || return 0
  local line
  clock_synchronized=
  while IFS= read -r line; do case $line in *'synchronized: '*) clock_synchronized=${line##* } ;; esac; done <<< "$(timeout 5 timedatectl 2>/dev/null)"
}
