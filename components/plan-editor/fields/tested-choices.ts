import record from '@/e2e/verified.json';

/** The part of the scenario record that the editor reads. The build embeds it, so a package needs no e2e folder. */
export type Passes = Record<string, { date: string; with?: string[] }>;

const realRainbond = ['smoke (real)', 'upgrade-real-rainbond (real)'];
const vrrp = { '3': ['smoke'], '2': ['hosts'] };

/**
 * The scenarios that install each choice with real software, by plan field and value. A value that isn't listed has
 * none. As in the support matrix, `(real)` requires a pass with the real Rainbond: use it wherever the stand-in
 * replaces the software that the choice selects or configures.
 */
export const scenariosByChoice: Record<string, Record<string, string[]>> = {
  'entry.api': {
    keepalived: ['smoke'],
    'node-balancer': ['hardened'],
    'load-balancer': ['external-services'],
    host: ['apply'],
  },
  'entry.api(keepalived).vrrpVersion': vrrp,
  'entry.application': { keepalived: ['smoke'], 'load-balancer': ['hardened', 'external-services'] },
  'entry.application(keepalived).vrrpVersion': vrrp,
  hostFirewall: { keep: ['hardened'], disable: ['host-conditions'] },
  selinux: { permissive: ['cgroup-v2'] },
  'kubernetes.distribution': { kubeadm: ['smoke'], existing: ['existing-operations'] },
  'kubernetes.flannelBackend': { vxlan: ['smoke'] },
  storage: {
    longhorn: ['template', 'longhorn', 'rainbond-on-longhorn'],
    ceph: ['ceph', 'rainbond-on-ceph'],
    'nfs-server': ['nfs'],
    'storage-class': realRainbond,
    'external-nfs': ['rainbond-on-nfs'],
    'built-in': ['disaster-recovery (real)', 'console-from-docker (real)'],
  },
  'storage(ceph).mounter': { fuse: ['ceph'] },
  'storage(nfs-server).mode': { single: ['nfs'], 'primary-secondary': ['nfs'] },
  'storage(external-nfs).version': { '4.1': ['rainbond-on-nfs'] },
  etcd: { kubernetes: ['rainbond-5.17'] },
  registry: { 'built-in': realRainbond, external: ['external-services (real)'] },
  'registry(external).scheme': { https: ['external-services (real)'] },
  // MariaDB replaces the built-in MySQL, even under the real Rainbond.
  database: { external: ['external-services'], 'mysql-group': ['smoke'], 'mysql-pair': ['mysql-pair'] },
  'database(external).version': { '8.0': ['external-services'] },
  'database(mysql-pair).replication': { 'semi-synchronous': ['mysql-pair'], asynchronous: ['mysql-pair'] },
  rainbond: { '6.x': realRainbond, '5.17': ['rainbond-5.17'] },
  'rainbond.release': { '6.9.3': realRainbond, '6.9.8': ['upgrade-real-rainbond (real)'], '5.17.3': ['rainbond-5.17'] },
  'rainbond(6.x).preload': { images: realRainbond, dockerfile: ['smoke (real)', 'external-services (real)'] },
  'rainbond.internetAccess': {},
  artifacts: { online: ['online-install'], bundle: ['rainbond-first-host'] },
  'artifacts.sources': { own: ['online-install'] },
};

/** These values select no software. */
const absent = ['none', 'unset'];

/** Whether no recorded pass has used this value of a plan field with real software. */
export function isUntested(field: string, value: string, passes: Passes = record): boolean {
  const passed = (entry: string) => {
    const [name = '', real] = entry.split(' ');
    return real ? passes[name]?.with?.includes('real-rainbond') : name in passes;
  };
  return !absent.includes(value) && !scenariosByChoice[field]?.[value]?.some(passed);
}
