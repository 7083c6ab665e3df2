# Makes a container host meet the first template's minimum, so that its requests and claims fit unchanged.

add_longhorn_disk() {
  local h=$dir/hosts/$1
  ! grep -qs ' /var/lib/longhorn ' "$h/root/etc/fstab" || return 0
  [ ! -e "$h/spare-disk" ] || die "$1 already has a second disk. Replace the host: lab down $1, lab up $1"
  [ ! -e "$h/root/var/lib/longhorn" ] || die "a disk would hide /var/lib/longhorn on $1. Replace the host: lab down $1, lab up $1"
  add_disk "$1" 100G
  # For a source in /dev, systemd would wait for udev, which containers lack.
  ssh_to root "$(address "$1")" sh -e <<'HOST'
ln -s /dev/disk/by-id/lab-* /.lab/longhorn-disk
mkfs.ext4 -q /.lab/longhorn-disk
echo '/.lab/longhorn-disk /var/lib/longhorn ext4 discard 0 0' >> /etc/fstab
systemctl daemon-reload
systemctl start var-lib-longhorn.mount
HOST
}

report_four_cpus() {
  local r=$dir/hosts/$1/root
  [ "$(getconf _NPROCESSORS_ONLN)" -lt 4 ] || return 0
  cat > "$r/.lab/cpus" <<'BOOT'
# The kubelet counts the CPUs of each NUMA node; Slipway reads the list of online CPUs.
fake=/run/lab-cpus
for cpu in 0 1 00 01; do # each real CPU twice, because the kubelet writes their numbers to a cpuset
  mkdir -p $fake/node/node0/cpu$cpu/topology
  echo $((1$cpu)) > $fake/node/node0/cpu$cpu/topology/core_id
  echo 0 > $fake/node/node0/cpu$cpu/topology/physical_package_id
done
for file in meminfo distance; do cat /sys/devices/system/node/node0/$file > $fake/node/node0/$file; done
echo 0-3 > $fake/online
mount --bind $fake/node /sys/devices/system/node
mount --bind $fake/online /sys/devices/system/cpu/online
BOOT
  cat > "$r/etc/systemd/system/lab-cpus.service" <<'UNIT'
[Unit]
Description=Report four CPUs
DefaultDependencies=no
Before=sysinit.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -eu /.lab/cpus
[Install]
WantedBy=sysinit.target
UNIT
  ssh_to root "$(address "$1")" systemctl enable --quiet --now lab-cpus
}
