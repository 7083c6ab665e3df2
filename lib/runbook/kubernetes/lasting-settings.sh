#!/bin/bash
# Makes the kernel settings and host names of `prepare-os` outlast a boot: `make_lasting`, `settings_last`, and `undo_lasting` for a reset.

contrary='^[[:space:]]*-?net[./](ipv4[./](ip_forward|conf[./][^=[:space:]]+[./]forwarding)|bridge[./]bridge-nf-call-iptables)[[:space:]]*=[[:space:]]*0'
# `sysctl -p` and ufw apply their files regardless of the order in sysctl.d, so a drop-in can't override them.
site_settings=(/etc/sysctl.conf /etc/sysctl.d/*.conf /etc/ufw/sysctl.conf)
last_settings=/etc/sysctl.d/zz-slipway-kubernetes.conf
names_unit=/etc/systemd/system/slipway-hosts.service
cloud_settings=/etc/cloud/cloud.cfg.d/zz-slipway.cfg

contrary_files() {
  local path
  grep -lsE "$contrary" "${site_settings[@]}" | while read -r path; do readlink -f "$path"; done | grep '^/etc/' | sort -u || true
}
# Files of packages are overridden, not edited.
vendor_contradicts() { grep -qsE "$contrary" {/run,/usr/local/lib,/usr/lib}/sysctl.d/*.conf; }
settings_last() {
  local found
  found=$(contrary_files)
  [ -z "$found" ] || { echo "${found//$'\n'/, } disables IP forwarding or bridge filtering at boot"; return 1; }
  ! vendor_contradicts || [ -e $last_settings ] || { echo "$last_settings is missing"; return 1; }
  [ ! -d ${cloud_settings%/*} ] || [ -e $cloud_settings ] || { echo 'cloud-init may rewrite /etc/hosts at boot'; return 1; }
}
make_lasting() {
  local path
  contrary_files | while read -r path; do
    echo "Commenting out the lines in $path that disable IP forwarding or bridge filtering (backup: $path.slipway)"
    [ -e "$path.slipway" ] || cp -p "$path" "$path.slipway"
    sed -i -E "s,$contrary,# off for Kubernetes (slipway): &," "$path"
  done
  ! vendor_contradicts || ln -sf 90-slipway.conf $last_settings
  [ -d ${cloud_settings%/*} ] || return 0
  echo 'Configuring cloud-init to preserve /etc/hosts and the hostname'
  # cloud-init user data can override that file, so a unit restores the names at boot.
  cat > $names_unit << 'UNIT'
[Unit]
Description=Restores the cluster's names in /etc/hosts
After=cloud-init.service cloud-init-network.service
Before=kubelet.service
ConditionPathExists=/var/lib/slipway/hosts

[Service]
Type=oneshot
ExecStart=/bin/sh -c 'grep -qx "# slipway begin" /etc/hosts || cat /var/lib/slipway/hosts >> /etc/hosts'

[Install]
WantedBy=multi-user.target
UNIT
  systemctl enable --quiet slipway-hosts
  printf '%s\n' 'manage_etc_hosts: false' 'preserve_hostname: true' > $cloud_settings
}
undo_lasting() {
  local path
  { grep -ls '^# off for Kubernetes (slipway): ' "${site_settings[@]}" || true; } | while read -r path; do
    sed -i --follow-symlinks 's/^# off for Kubernetes (slipway): //' "$path"
    ! cmp -s "$path" "$path.slipway" || rm "$path.slipway"
  done
  [ ! -e $names_unit ] || systemctl disable --quiet slipway-hosts
  rm -f $last_settings $names_unit $cloud_settings
}
