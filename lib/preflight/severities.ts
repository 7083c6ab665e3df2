import type { Grade } from './check';

/**
 * The severities that each check can report. Used for the table in docs/reference/preflight.md, and to decide whether a
 * check that didn't run could have blocked the install.
 */
const table: readonly [readonly Grade[], string][] = [
  [
    ['block'],
    `ssh.forwarding ssh.reach ssh.hostkey ssh.auth host.shell host.linux sudo.ok host.lock
    os.systemd os.config disk.xfs.ftype block.empty swap.off cgroup.controllers
    mod.overlay mod.br_netfilter mod.nf_conntrack mod.netfilter mod.vxlan mod.ip_vs mod.iscsi_tcp mod.ceph
    leftover.k8s leftover.kubelet leftover.etcd leftover.cni leftover.rke2 leftover.k3s leftover.longhorn leftover.ceph
    etc-hosts.valid etc-hosts.registry mac.unique
    nic.ip route.default net.matrix port.pair ip.collision net.mtu netns.podsvc vip.free vip.vrid vip.vrrp
    lb.client mysql.reach mysql.login mysql.readonly mysql.privileges
    registry.reach registry.scheme registry.login registry.push registry.pull
    nfs.ports nfs.versions etcd.health
    bundle.sha256 packages.available egress images.available chart.repository proxy.valid proxy.bypass
    api.reach api.permissions cluster.storageclass node.address node.hostname node.ports`,
  ],
  [['block', 'risk'], 'mysql.databases disk.data net.pods'],
  [
    ['block', 'risk', 'warn'],
    'os.supported disk.used disk.avail time.skew nfs.mount nfs.squash node.runtime apparmor.tools',
  ],
  [
    ['block', 'warn'],
    `os.kernel tools.present tools.nfs tools.iscsi hostname.unique port.local.free lb.gateway lb.api
    mysql.version registry.tls etcd.reach etcd.tls etcd.expiry etcd.members
    cluster.nodes cluster.capacity cluster.shared cluster.terminating node.ready`,
  ],
  [['block', 'warn', 'info'], 'cluster.provisioner cluster.leftover'],
  [['block', 'info'], 'dns.resolv cluster.dns.wildcard'],
  [
    ['risk'],
    `disk.symlink disk.perm service.conflict.cloud dns.wildcard machine-id.unique nic.overlap
    vip.delivery mysql.charset nfs.lock mod.nft_queue leftover.settings service.conflict.fapolicyd`,
  ],
  [
    ['risk', 'warn'],
    `disk.fsync sysctl.rp_filter sysctl.arp_filter sysctl.arp_ignore
    leftover.iptables leftover.containerd leftover.rainbond leftover.keepalived time.sync
    firewall.saved-rules product-uuid.unique net.latency net.loss`,
  ],
  [['block', 'risk'], 'cpu.x86v2 leftover.mysql'],
  [['risk', 'warn'], 'cpu.min mem.min mysql.password registry.password'],
  [['risk', 'warn', 'info'], 'service.conflict.firewall firewall.kept selinux.mode disk.size'],
  [
    ['warn', 'info'],
    `cluster.default-class cluster.dns.image node.taints selinux.labels limits.somaxconn limits.nofile thp.mode virt.disk_uuid time.zone hostname.resolves
    internet.access disk.lvm`,
  ],
  [
    ['warn'],
    `api.version node.size host.notinstaller disk.rotational
    sysctl.inotify.instances sysctl.inotify.watches cpu.governor nic.speed virt.detect
    service.conflict.runtime service.conflict.networkmanager pkg.lock reboot.pending net.bandwidth
    lb.gateway-drop lb.api-drop mysql.latency mysql.replica registry.delete registry.push-rate registry.pull-rate
    nfs.fsync nfs.space etcd.version nic.static leftover.registries`,
  ],
  [['block', 'risk', 'info'], 'packages.safe'],
  [['block', 'warn'], 'mount.options'],
  [['risk', 'warn'], 'files.locked disk.boot'],
  [['info'], 'sysctl.ip_forward sysctl.bridge_nf disk.multipath disk.unused'],
];

const byId = new Map(table.flatMap(([grades, ids]) => ids.split(/\s+/).map((id) => [id, grades] as const)));

/** Returns the severities that a check can report, most severe first. Returns null for an unlisted check. */
export function gradesOf(id: string): readonly Grade[] | null {
  return byId.get(id) ?? null;
}

/** Whether a check can block the install. True for unlisted checks. */
export function canBlock(id: string): boolean {
  return gradesOf(id)?.some((grade) => grade === 'block' || grade === 'risk') ?? true;
}
