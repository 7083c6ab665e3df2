#!/bin/bash
# Turns a lab host with firewalld into a hardened cloud host. The changes persist across reboots.
: "${own?address of this host}"
: "${assigned?addresses that the network has assigned, with commas between}"

set -euo pipefail
systemctl enable --now --quiet firewalld
printf '%s\n' 'AllowTcpForwarding no' 'MaxSessions 4' > /etc/ssh/sshd_config.d/00-cis.conf
systemctl reload ssh
echo 'net.ipv4.ip_forward = 0' > /etc/sysctl.d/99-cis.conf

# A folder of the system disk stands in for the data disk: containers ignore devices in /etc/fstab.
mkdir -p /srv/disk /data
echo '/srv/disk /data none bind 0 0' >> /etc/fstab
mount /data

# Simulate the cloud's packet filter at the interface, before the host's own rules.
cat > /etc/lab/cloud.nft << RULES
table netdev cloud {
  chain card {
    type filter hook ingress device host0 priority -500;
    ip protocol vrrp drop
    ip daddr != $own drop
    ip saddr != { $assigned } drop
  }
}
RULES
printf '%s\n' '[Service]' 'Type=oneshot' 'ExecStart=/usr/sbin/nft -f /etc/lab/cloud.nft' '[Install]' 'WantedBy=multi-user.target' > /etc/systemd/system/lab-cloud.service
systemctl enable --now --quiet lab-cloud
