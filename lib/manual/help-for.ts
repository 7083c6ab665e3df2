import type { Finding } from '@/lib/plan/finding';
import type { PlanSection } from '@/lib/plan/schema';

/** Pages for topics that are narrower than a plan section. The first match wins. */
export const pagesById: [id: RegExp, page: string][] = [
  [/^plan\.(overrides\.|rainbond\.(values|plain)$)/, 'install/overrides'],
  [/^(plan\.builds|internet)\./, 'install/builds'],
  [/^plan\.admin\./, 'install/admin-networks'],
  [/^(plan\.)?bundle\.|^plan\.rainbond\.(preload|runtimes)/, 'install/offline'],
  [/^plan\.(change\.|update|address\.owned)/, 'operate/change-a-cluster'],
  [/^(os|packages|pkg|cgroup)\.|^plan\.(os\.|host\.cgroup)|^(files\.locked|mount\.options)/, 'install/systems'],
  [/^(disk|plan)\.data\b|^disk\.(boot|lvm)/, 'install/data-disk'],
  [/^(service\.conflict\.firewall|firewall\.|selinux\.|port\.(?!local))/, 'install/firewalls'],
  [/^(plan\.)?vip\./, 'install/clouds'],
  [/^(lb|mysql|registry)\.|^plan\.(entry\.(balancer|name)|registry\.namespace)/, 'install/external-services'],
  [/^leftover\./, 'operate/reset'],
  [
    /^plan\.storage\.(longhorn|room|capacity|defaults)|^plan\.rainbond\.(volumes|claims)|^mod\.iscsi_tcp/,
    'install/longhorn',
  ],
  [/^plan\.storage\.(rook|disks|erase)|^block\.|^mod\.ceph/, 'install/ceph'],
  [/^plan\.storage\.(single|pair)/, 'install/nfs-server'],
  [/^plan\.kubernetes\.switch/, 'install/kubernetes-settings'],
  [/^plan\.rainbond\.(setup|reports|https)/, 'install/rainbond-console'],
  [/^plan\.(versions\.|unsupported|kubernetes\.version|rainbond\.version)/, 'reference/support'],
  [/^(api|cluster|node)\.|^plan\.kubernetes\.runner/, 'install/existing-cluster'],
  [/^plan\.(hosts\.(requests|headroom)|failure\.|gateway\.ha|rainbond\.(ha|replicas|single))/, 'install/templates'],
];

export const pagesBySection: Record<PlanSection, string> = {
  hosts: 'start/requirements',
  entry: 'start/requirements',
  kubernetes: 'start/requirements',
  storage: 'install/storage',
  etcd: 'install/external-etcd',
  registry: 'install/images',
  database: 'install/database',
  rainbond: 'install/rainbond-console',
  artifacts: 'install/mirrors',
};

/** Returns the URL of the manual page for a finding or preflight check. */
export function helpUrlForFinding({ id, section }: Pick<Finding, 'id' | 'section'>): string {
  return `/manual/${pagesById.find(([pattern]) => pattern.test(id))?.[1] ?? pagesBySection[section]}`;
}
