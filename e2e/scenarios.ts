import { longhornReleases } from '@/lib/modules/storage/longhorn/release';

/**
 * Every test that needs lab hosts belongs to a scenario of this table. CI runs `smoke`; the others run by name
 * (docs/develop/testing.md).
 */

export const prerequisites = {
  'real-rainbond': { variable: 'LAB_RAINBOND_SOURCE', file: 'charts/rainbond-6.9.3.tgz' },
  'real-rainbond-5': { variable: 'LAB_RAINBOND_5', file: 'bundle/charts/rainbond-cluster-5.17.3.tgz' },
  'next-kubernetes': { variable: 'SLIPWAY_E2E_UPGRADE_LAB', fallback: '../shared/lab/upgrade', file: 'make-bundle' },
  ceph: { variable: 'LAB_CEPH', file: 'rook' },
  longhorn: { variable: 'LAB_LONGHORN', file: 'longhorn' },
  'older-longhorn': { variable: 'LAB_LONGHORN', file: `longhorn/longhorn-${longhornReleases.at(-2)}.yaml` },
  'nfs-provisioner': { variable: 'LAB_NFS_PROVISIONER', file: '' },
} satisfies Record<string, { variable: string; fallback?: string; file: string }>;
export type Prerequisite = keyof typeof prerequisites;

export type Scenario = {
  name: string;
  about: string;
  /** Arguments of `./slipway test`. */
  command: string[];
  /** Selects a variant of the spec. */
  env?: Record<string, string>;
  /** Prerequisites in addition to Linux, root and the lab's bundle. */
  needs?: Prerequisite[];
  /** Estimated duration on two fast cores. The recorded result has the measured time. */
  minutes: number;
  /** The folders in lib/runbook/golden whose steps the scenario runs. They determine which operations it covers. */
  golden?: string[];
  /** Globs of covered code that no golden file reflects. The scenario's spec file is always included. */
  paths?: string[];
  /** For an alias, the scenario that contains its tests. */
  partOf?: string;
};

const spec = (...names: string[]) => ['lab', ...names.map((name) => `e2e/${name}.lab.spec.ts`)];
const operation = (...names: string[]) => names.map((name) => `lib/operations/${name}/**`);
const snapshotBackups = ['lib/transfers/volumes/**', 'e2e/recovery/{snapshot-backup,counter-writer}.ts'];
/** Other scenarios replace the template's Longhorn, so changes to its steps must select the scenarios that run it. */
const longhorn = ['lib/modules/storage/longhorn/**', 'lib/runbook/golden/first-template/out/longhorn*'];
const storageClients = ['lab/storage-clients/{*.c,*.h,host/*}', 'lab/parts/storage-clients.sh'];
/** Under emulation, installing the client's dependencies takes eight minutes. */
const withNfsClient = { LAB_VM_PACKAGES: 'nfs-common' };

export const scenarios: Scenario[] = [
  {
    name: 'smoke',
    about: 'the first template online, the reference application, PostgreSQL’s host killed under writes',
    command: spec('smoke'),
    minutes: 12,
    golden: ['first-template', 'confirm-host-off'],
    paths: [
      'e2e/smoke/**',
      'lib/cluster/applications/**',
      'lab/reference-app/**',
      'lab/rainbond/**',
      'lib/runbook/rainbond/**',
      ...operation('install', 'confirm-host-off'),
    ],
  },
  {
    name: 'drill',
    about:
      'a failure drill beside independent probes, with Slipway killed halfway; one with a broken failover; one with an application’s URL',
    command: spec('drill'),
    minutes: 28,
    golden: ['first-template', 'drill'],
    paths: operation('drill'),
  },
  {
    name: 'drill-fault',
    about: 'the drill’s fault on bare hosts, and each way in which a host undoes it',
    command: ['hosts', 'lib/operations/drill'],
    minutes: 3,
    paths: ['lib/operations/drill/{fault*,cut-off.sh}'],
  },
  {
    name: 'lab',
    about: 'the lab itself: boot, kill, cut off, delete',
    command: ['lab-itself'],
    minutes: 1,
    paths: ['lab/lab', 'lab/test', 'lab/parts/{base,disk,host,machine,report}.sh'],
  },
  {
    name: 'ssh',
    about: 'connections, uploads, folder backups and detached commands against a real sshd',
    command: ['hosts', 'lib/hosts', 'lib/runbook', 'lib/recovery', 'cli/image-layout'],
    minutes: 3,
    paths: ['lib/hosts/**', 'lib/{runbook,recovery}/**/*.lab.test.ts', 'cli/image-layout*'],
  },
  {
    name: 'rainbond-stand-in',
    about:
      'the stand-in against recordings of the real Rainbond, the console’s setup, and the reference application’s images',
    command: ['hosts', 'lab/rainbond', 'lab/reference-app'],
    minutes: 2,
    paths: ['lab/rainbond/**', 'lab/reference-app/**', 'lab/parts/reference-app.sh'],
  },
  {
    name: 'checks',
    about: 'each preflight check on broken and healthy hosts, and against real services',
    command: ['hosts', 'lib/preflight', 'lib/modules', 'cli/preflight'],
    minutes: 6,
    paths: [
      'lib/preflight/{checks,probes}/**',
      'lib/preflight/session*',
      'lib/modules/**/checks{*,/**}',
      'lib/modules/database/private-images*',
      'cli/preflight*',
    ],
  },
  {
    name: 'host-conditions',
    about: 'hardened, patched and unusual hosts: the preparing steps work, or preflight names the cause',
    command: ['hosts', 'lab/conditions', '--maxWorkers=1'],
    env: { SLIPWAY_LAB_HOSTS: 'node1,node2' },
    minutes: 10,
    paths: ['lab/conditions/**', 'lib/runbook/{data-folder,packages}/**', 'lib/preflight/probes/install/**'],
  },
  {
    name: 'preflight',
    about: 'the preflight page and a fix',
    command: spec('preflight'),
    minutes: 4,
    golden: ['fix'],
    paths: ['lib/preflight/*', 'components/preflight/**', ...operation('fix')],
  },
  {
    name: 'hosts',
    about: 'wrong logins, a full disk, retry and cancel on one host',
    command: spec('hosts'),
    minutes: 4,
    golden: ['vrrp-password'],
    paths: ['lib/runs/**'],
  },
  {
    name: 'apply',
    about: 'From an empty data folder to a protected one-host cluster, without a browser',
    command: spec('apply'),
    minutes: 4,
    paths: ['cli/apply/**', 'cli/commands/apply.ts', 'cli/commands/people-create-*', 'lib/plan/safe-defaults.ts'],
  },
  {
    name: 'rainbond-one-host',
    about: 'the one-host Rainbond template, from the first page to a login and an application',
    command: spec('rainbond-templates'),
    env: { SLIPWAY_E2E_TEMPLATE_HOSTS: '1' },
    minutes: 6,
    paths: ['lib/plan/rainbond/add-rainbond.ts'],
  },
  {
    name: 'rainbond-six-hosts',
    about: 'the six-host Rainbond template, from the first page to a login and an application',
    command: spec('rainbond-templates'),
    env: { SLIPWAY_E2E_TEMPLATE_HOSTS: '6' },
    minutes: 15,
    paths: ['lib/plan/{rainbond/add-rainbond,assign/complete-roles}.ts'],
  },
  {
    name: 'online-install',
    about: 'Kubernetes from the lab’s upstream while Slipway is killed and SSH is cut',
    command: spec('online-install'),
    minutes: 7,
    golden: ['three-hosts-debian'],
    paths: ['lib/artifacts/**', 'lib/plan/sources/**', 'lib/realtime/**', 'lib/runs/**', 'lab/upstream/**'],
  },
  {
    name: 'nodes',
    about: 'a control plane is replaced; a worker joins, is reinstalled and leaves',
    command: spec('nodes'),
    minutes: 8,
    golden: ['three-hosts-debian', 'remove-host'],
    paths: operation('remove-host'),
  },
  {
    name: 'day-two',
    about: 'changed overrides, a rolling restart under writes, reset and a new install',
    command: spec('day-two'),
    minutes: 25,
    golden: ['reinstall', 'restart-hosts', 'reset'],
    paths: ['e2e/day-two/**', 'lib/runbook/rolling/**', ...operation('reset', 'restart-hosts')],
  },
  {
    name: 'maintenance',
    about: 'maintenance mode with the host powered off, and the restart of a NotReady host',
    command: spec('maintenance'),
    minutes: 14,
    golden: ['enter-maintenance', 'end-maintenance', 'restart-unhealthy'],
    paths: operation('{enter,end}-maintenance', 'restart-hosts'),
  },
  {
    name: 'hardened',
    about:
      'Debian 13 with firewalld, no TCP forwarding, a data folder and no virtual IPs: install, reboot, a lost host, reset',
    command: spec('hardened'),
    env: { LAB_DEBIAN: '13' },
    minutes: 18,
    golden: ['first-template', 'cloud', 'cloud-remove-host'],
    paths: [
      'e2e/hardened/**',
      'lib/modules/entry/node-balancer/**',
      'lib/runbook/site-firewall/**',
      'lib/hosts/relay.ts',
    ],
  },
  {
    name: 'external-services',
    about:
      'Rainbond behind HAProxy, with an external MySQL and a registry with a private CA: an application, a lost gateway',
    command: spec('external-services'),
    minutes: 20,
    paths: [
      'e2e/external-services/**',
      'docs/en/install/external-services.md',
      'lib/modules/{database/external,registry/external,entry/load-balancer}/{schema,traits,status}.ts',
      'lib/runbook/rainbond/{images/registry,builds/buildkit-config}.ts',
    ],
  },
  {
    name: 'cgroup-v2',
    about:
      'a worker in a virtual machine with cgroup v2, enforcing SELinux, swap and an empty data disk: preflight, install, reboot, reset',
    command: spec('cgroup-v2'),
    env: { LAB_VM_PACKAGES: 'udev selinux-policy-default' },
    minutes: 20,
    paths: ['lib/runbook/kubernetes/{selinux,kernel-unit}.sh', 'lab/parts/vm.sh'],
  },
  {
    name: 'remove-host',
    about: 'control planes leave, one lost and one running',
    command: spec('remove-host'),
    env: { SLIPWAY_E2E_REMOVE_HOST: '1' },
    minutes: 12,
    golden: ['remove-host'],
  },
  {
    name: 'etcd',
    about: 'snapshot, restore after corruption, schedule, defragmentation',
    command: spec('etcd'),
    minutes: 5,
    golden: ['back-up-etcd', 'restore-etcd', 'defragment-etcd'],
    paths: operation('{back-up,restore,defragment}-etcd', 'snapshots', 'schedules'),
  },
  {
    name: 'disaster-recovery',
    about:
      'backups under writes; volume and MySQL restores; a rehearsal; a host and Slipway are deleted, and restored from S3',
    command: spec('disaster-recovery'),
    minutes: 21,
    golden: [
      'back-up-platform',
      'rehearsal',
      'restore-built-in-mysql',
      'restore-platform',
      'restore-volume',
      'finish-volume-restore',
    ],
    paths: [
      'e2e/recovery/**',
      'lib/recovery/**',
      'lib/s3/**',
      'lib/transfers/*.ts',
      ...operation('{back-up,restore}-platform', 'restore-volume', 'finish-volume-restore', 'volumes'),
    ],
  },
  {
    name: 'disaster-recovery-three',
    about:
      'the same without the rehearsal, on three hosts with the MySQL group and a host off during one backup, restored at their old addresses',
    command: spec('disaster-recovery'),
    env: { SLIPWAY_E2E_RECOVERY_HOSTS: '3' },
    minutes: 28,
    golden: ['first-template'],
  },
  {
    name: 'your-hosts-in-lab',
    about: 'the your-hosts command on lab hosts: install, PostgreSQL, drill, backup, reset and restore',
    command: spec('your-hosts'),
    minutes: 25,
    paths: ['bin/your-hosts.ts', 'bin/your-hosts/**'],
  },
  {
    name: 'upgrade-kubernetes',
    about: 'the next minor version under writes, then a runc patch',
    command: spec('upgrade-kubernetes'),
    needs: ['next-kubernetes'],
    minutes: 13,
    golden: ['upgrade-kubernetes', 'patch-components'],
    paths: [...operation('upgrade-kubernetes'), ...operation('patch-components'), 'lib/plan/releases/*-releases.ts'],
  },
  {
    name: 'interrupted',
    about:
      'nodes, etcd, upgrade-kubernetes and certificate renewal, with Slipway and a host killed during each operation',
    command: spec('nodes', 'certificates', 'etcd', 'upgrade-kubernetes'),
    env: { SLIPWAY_E2E_BREAK: '1' },
    needs: ['next-kubernetes'],
    minutes: 35,
    golden: ['renew-certificates'],
    paths: [...operation('renew-certificates'), 'lib/hosts/detached*', 'e2e/testing/interrupt-open-run.ts'],
  },
  {
    name: 'package',
    about: 'the npm package, through two jump hosts, with backup and restore',
    command: spec('package'),
    minutes: 6,
    paths: [
      'lib/{store,backups}/**',
      'bin/{pack,bundle-programs,runtime-packages}.ts',
      'prisma/**',
      'package-lock.json',
    ],
  },
  {
    name: 'rainbond-first-host',
    about: 'Rainbond from an offline bundle: faults, the first host lost and replaced, a power cut, uninstall',
    command: spec('real-rainbond'),
    env: { SLIPWAY_E2E_LOST: 'node1' },
    minutes: 25,
    golden: ['first-template', 'uninstall-rainbond'],
    paths: [...operation('uninstall-rainbond'), 'lib/artifacts/bundle/**'],
  },
  {
    name: 'rainbond-operations',
    about: 'the same, with a replacement at another address, a moved entry and a removal',
    command: spec('real-rainbond'),
    env: { SLIPWAY_E2E_OPERATIONS: '1' },
    minutes: 40,
  },
  {
    name: 'upgrade-rainbond',
    about: 'an upgrade of the stand-in is cancelled and resumed',
    command: spec('upgrade-rainbond'),
    env: { SLIPWAY_E2E_UPGRADE_RAINBOND: '1' },
    minutes: 20,
    golden: ['upgrade-rainbond'],
    paths: operation('upgrade-rainbond'),
  },
  {
    name: 'upgrade-real-rainbond',
    about: 'the real Rainbond: a host replaced at the same address, a power cut, an upgrade to 6.9.8',
    command: spec('real-rainbond'),
    env: { SLIPWAY_E2E_UPGRADE_RAINBOND: '1' },
    needs: ['real-rainbond'],
    minutes: 28,
    golden: ['upgrade-rainbond'],
  },
  {
    name: 'mysql-backup',
    about: 'the MySQL group is backed up and restored',
    command: spec('mysql'),
    env: { SLIPWAY_E2E_MYSQL: '1' },
    minutes: 12,
    golden: ['back-up-mysql', 'restore-mysql'],
    paths: operation('{back-up,restore}-mysql'),
  },
  {
    name: 'mysql-recovery',
    about: 'a group of real MySQL servers on loopback moves its primary and loses its majority; kubectl is a stand-in',
    command: ['hosts', 'lib/operations/recover-mysql', 'lib/operations/enter-maintenance'],
    minutes: 7,
    golden: ['recover-mysql'],
    paths: [...operation('recover-mysql'), 'lib/modules/database/mysql-group/**'],
  },
  {
    name: 'mysql-migration',
    about: 'Rainbond moves from its built-in MySQL to the group, which then loses its majority',
    command: spec('mysql-migration'),
    minutes: 22,
    golden: ['first-template'],
    paths: ['lib/modules/database/mysql-group/migration/**'],
  },
  {
    name: 'mysql-pair',
    about: 'MySQL on two hosts is switched, lost, cut off and restored',
    command: spec('mysql-pair'),
    env: { SLIPWAY_E2E_MYSQL: '1' },
    minutes: 20,
    golden: ['mysql-pair', 'switch-mysql'],
    paths: operation('switch-mysql'),
  },
  {
    name: 'existing-three',
    about: 'Rainbond 5.17 on three control planes installed by hand, and again with an etcd of its own',
    command: spec('onto-existing'),
    env: { SLIPWAY_E2E_EXISTING: '1' },
    minutes: 12,
    golden: ['rainbond-5.17', 'uninstall-rainbond'],
    paths: ['lib/{cluster,kubernetes}/**', 'lib/modules/distribution/existing/**', 'lib/runbook/existing*'],
  },
  {
    name: 'rainbond-5.17',
    about: 'the real chart, operator, API and message queue of 5.17 on an existing Kubernetes 1.25, sharing its etcd',
    command: spec('rainbond-5.17'),
    needs: ['real-rainbond-5'],
    minutes: 12,
    paths: ['lib/modules/rainbond/5.17/**', 'lib/runbook/rainbond/platform/etcd*'],
  },
  {
    name: 'existing-operations',
    about: 'operations on a cluster made by hand: new hosts, expired certificates, a full etcd, a lost quorum',
    command: spec('existing-operations'),
    env: { SLIPWAY_E2E_EXISTING: '1' },
    needs: ['next-kubernetes'],
    minutes: 25,
    golden: ['adopt-cluster', 'add-hosts', 'renew-expired', 'upgrade-existing'],
    paths: operation('add-hosts'),
  },
  {
    name: 'existing-foreign-etcd',
    about: 'the same where etcd is a systemd service',
    command: spec('existing-operations'),
    env: { SLIPWAY_E2E_EXISTING: '1', SLIPWAY_E2E_ETCD: 'service' },
    needs: ['next-kubernetes'],
    minutes: 26,
  },
  {
    name: 'console-from-docker',
    about: 'the real console moves from Docker into a one-host cluster: interrupted, resumed and rolled back',
    command: spec('console-from-docker'),
    needs: ['real-rainbond'],
    minutes: 14,
    golden: ['migrate-console', 'migrate-console-back'],
    paths: [...operation('migrate-console'), 'e2e/testing/docker-console.ts'],
  },
  {
    name: 'etcd-hosts',
    about: 'etcd on dedicated hosts: install and all operations',
    command: spec('etcd-hosts'),
    env: { SLIPWAY_E2E_ETCD_HOSTS: '1' },
    needs: ['next-kubernetes'],
    minutes: 27,
    golden: ['etcd-hosts', 'try-etcd-restore', 'upgrade-etcd-hosts'],
    paths: operation('try-etcd-restore'),
  },
  {
    name: 'ceph',
    about: 'Rook and Ceph on loop devices',
    command: spec('ceph'),
    needs: ['ceph'],
    minutes: 16,
    golden: ['ceph', 'expand-volume'],
    paths: ['lib/modules/storage/ceph/**', ...operation('expand-volume'), ...snapshotBackups],
  },
  {
    name: 'rainbond-on-ceph',
    about: 'Rainbond with its volumes on Ceph: a lost and replaced host, a power cut, uninstall',
    command: spec('real-rainbond'),
    needs: ['ceph', 'real-rainbond'],
    minutes: 45,
  },
  {
    name: 'template',
    about:
      'the first template on Longhorn: each host killed under writes, one cut off, ten volumes, all hosts lost and restored',
    command: spec('template'),
    needs: ['longhorn'],
    minutes: 100,
    golden: ['first-template', 'remove-leftover-replicas'],
    paths: [
      ...longhorn,
      ...storageClients,
      ...operation('remove-leftover-replicas'),
      'e2e/template/**',
      'lab/parts/template-size.sh',
    ],
  },
  {
    name: 'bad-month',
    about: 'three seeds of twelve failures and operations, some overlapping, on the template cluster under writes',
    command: spec('bad-month'),
    // Part of a month must not be recorded as a pass.
    env: { SLIPWAY_E2E_EVENTS: '', SLIPWAY_E2E_FROM: '' },
    needs: ['longhorn', 'next-kubernetes'],
    minutes: 360,
    paths: ['{e2e,lab}/bad-month/**'],
  },
  {
    name: 'longhorn',
    about: 'Longhorn with two replicas: snapshot backups, a lost host, a wiped disk, a power cut, a removed host',
    command: spec('longhorn'),
    needs: ['longhorn'],
    minutes: 30,
    paths: [...longhorn, ...snapshotBackups],
  },
  {
    name: 'upgrade-longhorn',
    about: 'two real Longhorn releases under writers: refusals, a cancelled upgrade, live and detached engines',
    command: spec('upgrade-longhorn'),
    needs: ['older-longhorn'],
    minutes: 25,
    golden: ['upgrade-longhorn'],
    paths: [...longhorn, ...storageClients, ...operation('upgrade-longhorn')],
  },
  {
    name: 'rainbond-on-longhorn',
    about: 'the first template without host failures: Rainbond’s claims, trimming, a rebuilt replica, moved volumes',
    command: spec('rainbond-on-longhorn'),
    needs: ['longhorn'],
    minutes: 20,
    paths: longhorn,
  },
  {
    name: 'kernel-clients',
    about: 'the kernel’s NFS and iSCSI clients in a virtual machine: wrong exports in preflight, and a Longhorn volume',
    command: spec('kernel-clients'),
    env: withNfsClient,
    needs: ['longhorn'],
    minutes: 20,
    paths: [
      'lib/modules/storage/longhorn/host.ts',
      'lib/modules/storage/external-nfs/checks{.ts,/**}',
      'lab/overrides/emulated.yaml',
      'lab/services/nfs',
    ],
  },
  {
    name: 'rainbond-on-nfs',
    about: 'Rainbond and the reference application on external NFS; a volume’s backup and restore',
    command: spec('rainbond-on-nfs'),
    needs: ['nfs-provisioner'],
    minutes: 15,
    golden: ['external-nfs'],
    paths: [...storageClients, 'lab/services/nfs'],
  },
  {
    name: 'nfs',
    about: 'one NFS server, then a pair, in virtual machines',
    command: spec('nfs'),
    env: withNfsClient,
    needs: ['nfs-provisioner'],
    minutes: 26,
    golden: ['nfs-server', 'nfs-pair', 'switch-nfs'],
    paths: operation('switch-nfs'),
  },
  ...(['en', 'zh'] as const).map((language) => ({
    name: `tutorial-${language}`,
    about: `docs/${language}/start/quick-start.md, followed word for word`,
    command: spec('tutorial'),
    env: { SLIPWAY_E2E_TUTORIAL: language },
    minutes: 12,
    golden: ['first-template'],
    paths: [`docs/${language}/start/quick-start.md`, 'components/install/**'],
  })),
];

/**
 * An alias runs part of a scenario and needs only that part's prerequisites. Aliases are never selected automatically,
 * and their results aren't recorded.
 */
export const aliases: Scenario[] = [
  {
    name: 'applications',
    partOf: 'smoke',
    command: spec('smoke'),
    minutes: 12,
  },
  {
    name: 'certificates',
    partOf: 'interrupted',
    command: spec('certificates'),
    minutes: 5,
  },
  {
    name: 'rainbond-recovery',
    partOf: 'upgrade-real-rainbond',
    command: spec('real-rainbond'),
    minutes: 22,
  },
  {
    name: 'rainbond-address',
    partOf: 'rainbond-operations',
    command: spec('real-rainbond'),
    env: { SLIPWAY_E2E_ADDRESS: '1' },
    minutes: 26,
  },
  {
    name: 'existing',
    partOf: 'existing-three',
    command: spec('onto-existing'),
    minutes: 6,
  },
  {
    name: 'move-console',
    about: 'the review page of console-from-docker, without hosts',
    partOf: 'console-from-docker',
    command: ['e2e', 'e2e/browser/move-console.spec.ts'],
    minutes: 1,
  },
].map((alias) => ({ ...alias, about: alias.about ?? `part of ${alias.partOf}` }));
