#!/bin/bash
# Removes Slipway's programs and settings from a host, and restores what they replaced. Packages of the distribution stay.
: "${without_names?awk program that filters the names of Rainbond out of /etc/hosts}"
. lib/operations/reset/host.sh
. lib/operations/reset/folders.sh
. lib/operations/reset/data-folder.sh
. lib/operations/reset/restore-original.sh
. lib/modules/distribution/kubeadm/kubeadm.sh

may_reset
if joined; then
  clear_pod_network
  ip link delete kube-ipvs0 2> /dev/null || true
  for family in ip ip6; do nft delete table $family kube-proxy 2> /dev/null || true; done
  nft delete table inet kube-network-policies 2> /dev/null || true
. lib/preflight/checks/state/leftover.iptables.fix.sh
fi
. lib/modules/entry/node-balancer/remove.sh
. lib/runbook/remove-host-services.sh
. lib/runbook/rainbond/builds/remove-build-cache-timer.sh
. lib/operations/restore-platform/rehearsal/remove-isolation.sh
. lib/runbook/site-firewall/close.sh
. lib/runbook/kubernetes/lasting-settings.sh
undo_lasting
. lib/runbook/kubernetes/kernel-unit.sh
remove_kernel_unit
[ ! -e /run/slipway-reserved-ports ] || cat /run/slipway-reserved-ports > /proc/sys/net/ipv4/ip_local_reserved_ports
rm -f /run/slipway-reserved-ports /etc/slipway/{reserve-ports,checksum-offload}.sh /etc/udev/rules.d/90-slipway-flannel.rules
if installed container-runtime; then
  [ ! -f /etc/systemd/system/containerd.service ] || systemctl disable --now --quiet containerd
  if [ -e /usr/bin/containerd ] || [ -e $original/files/usr/local/bin/containerd ] || command -v dockerd > /dev/null; then
    echo '/var/lib/containerd was not deleted: this host has its own containerd or Docker'
  else
    for folder in /var/lib/containerd /run/containerd /var/lib/cni; do delete_folder $folder; done
  fi
  rm -rf "${runtime_files[@]}" /etc/systemd/system/containerd.service.d/zz-slipway.conf
  systemctl daemon-reload
  if [ ! -d $original ] && [ -e /usr/bin/containerd ]; then systemctl enable --now --quiet containerd; fi
fi
! installed kubelet || rm -rf "${kubelet_files[@]}"
if [ -f /etc/exports.d/slipway.exports ]; then
  rm /etc/exports.d/slipway.exports
  exportfs -ra || true
  [ -n "$(exportfs -s)" ] || systemctl disable --now --quiet nfs-server
fi
rm -rf /etc/kubernetes/slipway /etc/slipway/nfs /etc/systemd/system/slipway-nfs-{copy,receive}.service \
  /etc/modules-load.d/slipway{,-*}.conf /etc/multipath/conf.d/slipway-*.conf /etc/sysctl.d/90-slipway.conf /etc/tmpfiles.d/slipway.conf
rmdir /etc/{kubernetes,slipway,containerd,cni/net.d,cni} /opt/cni /root/.kube 2> /dev/null || true

# Both files are written in place: they may be mounts.
names=$(sed '/^# slipway begin$/,/^# slipway end$/d' /etc/hosts)
! joined || names=$(awk "$without_names" <<< "$names")
printf '%s\n' "$names" > /etc/hosts
if [ -e $state/hosts ] && [ ! -e $original/swap-masked ]; then systemctl unmask --quiet swap.target; fi
if [ -s /etc/fstab.slipway ]; then
  # Only the swap lines: the site may have added disks since.
  table=$(awk 'NR == FNR { if ($3 == "swap") old[$1] = $0; next } { print ($3 == "swap" && $1 in old ? old[$1] : $0) }' /etc/fstab.slipway /etc/fstab)
  printf '%s\n' "$table" > /etc/fstab
  rm /etc/fstab.slipway
  swapon -a || echo 'Could not enable swap: check /etc/fstab'
fi
release_data_folder
systemctl daemon-reload
restore_original
if [ -e $stamps/ufw-disabled ]; then ufw --force enable; fi
# By name: the folder also has backups, this run's log, and the data of a Slipway that runs on this host.
rm -rf $state/{Packages,certificates,charts,database,etcd,helm,manifests,nfs,packages,repositories-failed,restic,storage,upgrade,uploads,kube-flannel.yml} \
  $state/{application-failover,dns-budget,failover-policy,metrics-*,network-polic*,rainbond-*}.yaml
[ ! -d $state/artifacts ] || find $state/artifacts -mindepth 1 -maxdepth 1 ! -name sha256 ! -name found ! -name lists ! -name bundles -exec rm -rf {} +
rmdir $state/artifacts 2> /dev/null || true
