import { existsSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { healthOf } from '@/lib/cluster/health/health';
import { type ProblemAction, type ProblemKind, problemKinds } from '@/lib/cluster/health/problem';
import { dayMs, disk, mysqlGroupSamplePlan, type Situation, sampleClusterView } from '@/lib/cluster/health/testing';
import type { Installed } from '@/lib/cluster/installed';
import { emptyReading, failedReading, successfulReading } from '@/lib/cluster/reading';
import type { ClusterView } from '@/lib/cluster/view';
import { healthy, serveLonghorn } from '@/lib/modules/storage/longhorn/testing';
import { storeLiveDatabaseBackup } from '@/lib/operations/back-up-platform/testing/stored-backup';
import { operationLink } from '@/lib/operations/link';
import { addressOf, readForm } from '@/lib/operations/operation';
import { prepare } from '@/lib/operations/prepare';
import { operationNames, operations } from '@/lib/operations/registry';
import type { SiteState } from '@/lib/operations/testing/fake-site';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { componentReleases } from '@/lib/plan/releases/component-releases';
import { withRelease } from '@/lib/plan/releases/with-release';
import { sampleBundle, sampleFactsOf, samplePlan, withRainbond } from '@/lib/plan/samples';
import { databaseSchema, registrySchema, storageSchema } from '@/lib/plan/schema';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { slipwayHealthProblems } from './own-health';
import { loadBackupAndTaskProblems } from './upkeep';

// The cluster, its hosts and Slipway's records are simulated. The health model and the operations are real.
const site = await vi.hoisted(async () => (await import('@/lib/operations/testing/fake-site')).fakeSite());
afterAll(site.close);
vi.mock('@/lib/cluster/open-reader', () => site.reader);
vi.mock('@/lib/hosts/connect', () => ({ connect: site.connect }));
vi.mock('@/lib/hosts/target-of', () => ({ targetOf: async (host: object) => host }));
vi.mock('@/lib/cluster/installed', () => ({
  loadInstalledState: async () => installed,
  madeCluster: async () => ({ installed, kubeconfig: site.server.kubeconfig() }),
}));
vi.mock('@/lib/store/facts', () => ({ factsOf: async () => sampleFactsOf(installed.plan) }));
vi.mock('@/lib/artifacts/read-bundle', () => ({
  readBundle: async (folder: string) => ({ folder, index: state.bundle ?? usualBundle, problems: [] }),
}));
vi.mock('@/lib/store/snapshots', async (original) => ({
  ...(await original<object>()),
  listSnapshots: async () => [{ id: 's', at: 0, about: {}, sealed: { sha256: '0'.repeat(64), bytes: 1 } }],
}));
vi.mock('@/lib/operations/snapshots/snapshots-of', () => ({ allSnapshotsOf: async () => state.snapshots ?? [] }));
vi.mock('@/lib/operations/snapshots/copies/schedule', () => ({ copiesOf: async () => ({ trouble: state.copies }) }));
vi.mock('@/lib/operations/back-up-platform/overview', () => ({
  backupOverview: async () => ({ warning: state.backup, schedule: {} }),
}));
vi.mock('@/lib/operations/schedules/schedules', () => ({
  schedulesOf: async () => ({
    'renew-certificates': { schedule: null },
    'try-etcd-restore': { schedule: {}, trouble: null, last: state.trial },
  }),
}));
vi.mock('./last-runs', () => ({ activityOf: async () => (state.run ? [{ operation: state.run }] : []) }));

type State = Situation &
  Partial<SiteState & Record<'snapshots' | 'copies' | 'backup' | 'trial' | 'run', object>> & {
    maintenance?: string[];
    demoted?: string[];
    /** Form fields that declare hosts lost. The user must set them; the action's link must not prefill them. */
    declares?: Record<string, string>;
    liveDatabase?: true;
    now?: number;
    bundle?: BundleIndex;
    own?: Parameters<typeof slipwayHealthProblems>[0];
    /** Applies changes to the cluster view that `Situation` can't express. */
    also?: (view: ClusterView) => unknown;
  };
let state: State;
let installed: Installed;
let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
  await database.db.credential.create({ data: { id: 'ops-key', name: 'ops-key', kind: 'password', sealed: '' } });
}, 120_000);
afterAll(() => database.close());

const gib = 2 ** 30;
const usualBundle = {
  ...sampleBundle(),
  manifests: { 'manifests/kube-flannel.yml': readFileSync('lab/kube-flannel.yml', 'utf8') },
};
const plain = samplePlan();
const pairs = samplePlan((plan) => {
  withRainbond(plan);
  plan.database = databaseSchema.parse({ kind: 'mysql-pair' });
  plan.storage = goldenInput('switch-nfs').plan.storage;
  plan.hosts[0]?.roles.push('mysql-primary', 'nfs-primary');
  plan.hosts[1]?.roles.push('mysql-replica', 'nfs-secondary');
});
const longhorn = { ...plain, storage: storageSchema.parse({ kind: 'longhorn' }) };
const olderRainbond = {
  ...withRelease(goldenInput('upgrade-rainbond').plan, '6.9.2'),
  artifacts: plain.artifacts,
  registry: registrySchema.parse({ kind: 'external', address: 'registry.cn-hangzhou.aliyuncs.com' }),
};
const off = ['node-1'];
const declares = { gone: 'yes' };
const failed = { number: 3, kind: 'install', state: 'failed', finishedAt: 0 };
const firstNode = (change: object) => (view: ClusterView) => Object.assign(view.nodes[0] ?? {}, change);
const stopped = {
  protection: successfulReading([{ host: 'node-2', firewall: 'stopped', enforcer: 'stopped' } as const], 0),
};
const nfsDown = { nfs: successfulReading({ address: 'there', state: 'down', ms: null, found: '' } as const, 0) };
const etcdSpace = (full: boolean) => ({ etcdSpace: successfulReading({ bytes: 90, used: 9, of: 99, full }, 0) });
const room = (left: number, disks = {}) => ({
  storage: successfulReading(
    { state: 'up' as const, found: '', disks, allocatable: [{ left: left * gib, of: 70 * gib }] },
    0,
  ),
});

const fullVolume = (expandable: boolean) => (view: ClusterView) => {
  view.disks.push(disk('node-1', 90, { kind: 'volume', name: 'shop/data', expandable }));
  const claim = {
    metadata: { namespace: 'shop', name: 'data' },
    spec: { storageClassName: 'fast' },
    status: { phase: 'Bound', capacity: { storage: '10Gi' } },
  };
  site.server
    .list('/api/v1/persistentvolumeclaims', claim)
    .list('/apis/storage.k8s.io/v1/storageclasses', {
      metadata: { name: 'fast' },
      provisioner: 'csi.test',
      allowVolumeExpansion: expandable,
    })
    .answer('/api/v1/namespaces/shop/persistentvolumeclaims/data', claim);
};

function deletedClaim(view: ClusterView): void {
  view.claims = { toBackUp: 1, terminating: [{ volume: 'shop/data', pod: 'db-0' }] };
}

const needsSpace = { storage: successfulReading({ state: 'down' as const, found: 'shop/data', fullHosts: off }, 0) };

function withOrphan(view: ClusterView): void {
  view.leftoverReplicas = [{ host: 'n0', claim: 'data' }];
  serveLonghorn(site.server, [{ orphan: 'data-0a1b2c3d' }, healthy]);
}

function upgradeInRainbond(view: ClusterView): void {
  const image = 'goodrain/rbd-api:v6.9.3-release';
  const own = '/apis/rainbond.io/v1alpha1/namespaces/rbd-system';
  view.rainbond?.components.push({ name: 'rbd-api', image, ready: 1, wanted: 1, pods: [] });
  site.server
    .list(`${own}/rainbondclusters`, {})
    .list(`${own}/rbdcomponents`, { metadata: { name: 'rbd-api' }, spec: { image } })
    .list('/api/v1/namespaces/rbd-system/pods');
}

type Case = [title: string, action: ProblemAction['name'], state: State];
const cases: Record<ProblemKind, [Case, ...Case[]]> = {
  unreachable: [['no host answers', 'cluster', { blind: true }]],
  'host-down': [
    ['a stopped kubelet', 'restart-host', { notReady: { 'node-1': 'Unknown' } }],
    ['a stopped runtime', 'restart-host', { notReady: { 'node-2': 'False' } }],
    ['a NotReady primary', 'restart-host', { plan: pairs, notReady: { 'node-1': 'False' } }],
    ['two NotReady members', 'cluster', { notReady: { 'node-1': 'False', 'node-2': 'False' } }],
    ['a NotReady host during maintenance', 'restart-host', { maintenance: off, notReady: { 'node-2': 'False' } }],
    ['a lost host', 'replace-host', { off }],
    ['a lost host with a StatefulSet pod', 'confirm-host-off', { off, also: firstNode({ stuckPods: ['shop/db-0'] }) }],
    ['a lost primary, which can’t be removed', 'cluster', { plan: pairs, off }],
    ['a lost majority', 'cluster', { off: ['node-1', 'node-2'] }],
    ['a deleted node', 'install', { plan: plain, also: (view) => view.nodes.pop() }],
  ],
  'capability-down': [
    ['a lost etcd majority', 'restore-etcd', { off: ['node-1', 'node-2'], declares: { on: 'node-3' } }],
    ['volumes on full disks', 'free-space', { plan: longhorn, readings: needsSpace }],
    ['a full etcd', 'defragment-etcd', { readings: etcdSpace(true) }],
    [
      'a lost MySQL majority',
      'recover-mysql',
      { off, mysql: 0, stdout: 'node-2 10.0.0.12 minority 0b9cbb4e-7f3f-4a53-9c52-5a0d3f1f2c11:1-9' },
    ],
    ['a crashed MySQL primary', 'switch-mysql', { plan: pairs, mysql: 0 }],
    ['a lost MySQL primary', 'switch-mysql', { plan: pairs, mysql: 0, off, declares }],
    ['a primary that only Slipway can’t reach', 'cluster', { plan: pairs, mysql: 0, off, noticed: false }],
    ['a lost NFS server', 'switch-nfs', { plan: pairs, off, declares, readings: nfsDown, stdout: 'secondary,yes,1' }],
    ['NFS without its standby', 'cluster', { plan: pairs, off: ['node-2'], readings: nfsDown }],
  ],
  maintenance: [
    ['a running host', 'end-maintenance', { maintenance: off }],
    ['a host that is off', 'end-maintenance', { maintenance: off, off }],
  ],
  'capability-degraded': [['a missing MySQL member', 'cluster', { mysql: 2 }]],
  'capability-unknown': [
    ['a failing check', 'cluster', { readings: { registry: failedReading(emptyReading, 'timeout', 0) } }],
  ],
  firewall: [
    ['a stopped firewall', 'install', { plan: plain, readings: stopped }],
    ['the same during maintenance', 'end-maintenance', { plan: plain, readings: stopped, maintenance: off }],
  ],
  enforcer: [['a stopped enforcer', 'install', { plan: plain, readings: stopped }]],
  'network-policy': [
    ['a deleted policy', 'install', { plan: plain, readings: { openNamespaces: successfulReading(['a'], 0) } }],
  ],
  ssh: [
    [
      'a refused login',
      'credentials',
      { also: (view) => view.unreached.push({ host: 'node-1', code: 'auth-failed', values: {} }) },
    ],
  ],
  pressure: [['low memory', 'cluster', { also: firstNode({ pressures: ['MemoryPressure'] }) }]],
  disk: [
    ['a full host disk', 'free-space', { readings: { filesystems: successfulReading([disk('node-1', 90)], 0) } }],
    ['a full volume', 'expand-volume', { also: fullVolume(true) }],
    ['a full volume of fixed size', 'free-space', { also: fullVolume(false) }],
    [
      'a full volume without room to grow',
      'storage-settings',
      { plan: longhorn, readings: room(0), also: fullVolume(true) },
    ],
  ],
  'volume-room': [
    ['little room', 'storage-settings', { plan: longhorn, readings: room(10) }],
    ['full disks', 'free-space', { plan: longhorn, readings: room(0, { 'node-1': { used: 92, of: 100 } }) }],
  ],
  'leftover-replicas': [['an orphan', 'remove-leftover-replicas', { plan: longhorn, also: withOrphan }]],
  certificates: [
    ['a near expiry', 'renew-certificates', { now: 360 * dayMs }],
    ['the same while a host is off for maintenance', 'end-maintenance', { now: 360 * dayMs, maintenance: off, off }],
  ],
  'entry-certificate': [
    [
      'an expiry',
      'show-applications',
      {
        readings: {
          entryCertificates: successfulReading(
            { certificates: [{ domain: 'shop.test', others: 0, startsAt: -dayMs, endsAt: 0 }], unread: [] },
            0,
          ),
        },
      },
    ],
  ],
  'etcd-space': [['a nearly full etcd', 'defragment-etcd', { readings: etcdSpace(false) }]],
  'rainbond-upgraded': [
    [
      'an upgrade in Rainbond',
      'finish-upgrade',
      { plan: olderRainbond, bundle: goldenBundle(), also: upgradeInRainbond },
    ],
  ],
  'console-unmanaged': [
    [
      'a moved console',
      'rainbond-settings',
      {
        plan: samplePlan((plan) => {
          withRainbond(plan);
          Object.assign(plan.rainbond, { console: false });
        }),
      },
    ],
  ],
  'kubernetes-support': [
    [
      'an old release',
      'upgrade-kubernetes',
      {
        plan: plain,
        bundle: goldenBundle('upgrade-kubernetes'),
        now: Date.parse('2027-06-01'),
        also: firstNode({ version: 'v1.36.3' }),
      },
    ],
  ],
  backup: [
    ['an old etcd snapshot', 'back-up', { off, snapshots: [{ of: 'etcd', trouble: { kind: 'old' } }] }],
    ['an old MySQL backup', 'back-up', { off, snapshots: [{ of: 'mysql', trouble: { kind: 'old' } }] }],
    ['a failed platform backup', 'run', { backup: { kind: 'failed', number: 3 } }],
  ],
  'backup-partial': [['a missing part', 'back-up', { backup: { kind: 'partial', missing: [] } }]],
  'backup-method': [['a live copy of a database', 'backup-methods', { liveDatabase: true }]],
  'backup-no-target': [['an application volume', 'backup-target', { also: deletedClaim }]],
  'claim-terminating': [['a deleted claim', 'keep-claim', { also: deletedClaim }]],
  'host-demoted': [['a host that is back', 'end-maintenance', { demoted: off }]],
  copies: [['an unreachable target', 'cluster', { copies: { problem: { code: 'timeout' } } }]],
  schedule: [['a failed trial', 'run', { trial: failed }]],
  'run-failed': [['a failed install', 'run', { run: failed }]],
  'slipway-backup': [
    [
      'a missed backup',
      'slipway-backups',
      { now: 30 * dayMs, own: { disk: null, backups: { schedule: { every: 'day', since: 0 } } as never } },
    ],
  ],
  'slipway-disk': [['a full disk', 'slipway-backups', { own: { disk: { available: 0, size: gib }, backups: null } }]],
};

/** Simulates the given cluster state and returns its health problems. */
async function problemsIn(given: State) {
  state = given;
  const { plan = mysqlGroupSamplePlan, maintenance, notReady = {}, now = 0, own } = state;
  const { planId } = await createPlan({ document: plan, userId: 'test' });
  installed = {
    planId,
    plan,
    maintenance,
    demoted: state.demoted,
    runId: 'r',
    number: 1,
    revision: 1,
    state: 'succeeded',
    removed: [],
    lost: [],
    releases: componentReleases,
    uninstalledBy: null,
    fixes: null,
    startedAt: 0,
    finishedAt: 0,
  };
  if (state.liveDatabase) await storeLiveDatabaseBackup(planId, plan);
  site.show({ ...state, plan });
  const view = { ...sampleClusterView(state), maintenance };
  for (const node of view.nodes)
    if (notReady[node.name]) node.ready = notReady[node.name] === 'False' ? 'not-ready' : 'unknown';
  state.also?.(view);
  if (own) return slipwayHealthProblems(own, now).problems;
  return healthOf({ planId, plan, view, now, operationLink, upkeep: await loadBackupAndTaskProblems(installed, now) })
    .problems;
}

function fileOfPage(path: string): string {
  if (path.startsWith('/manual/')) return `${path.replace('/manual', 'docs/en')}.md`;
  const route = path
    .replace(installed.planId, '[planId]')
    .replace(/\/\d+$/, '/[number]')
    .replace('/cluster', '/cluster/(tabs)');
  return `app${route}/page.tsx`;
}

/**
 * Expects the action to open a page, or an operation that can start once its risks are accepted and that has no steps
 * on powered-off hosts.
 */
async function expectToWork({ href }: ProblemAction): Promise<void> {
  const { pathname, searchParams } = new URL(href, 'http://slipway.test');
  const name = operationNames.find((each) => addressOf(operations[each], installed.planId) === pathname);
  if (!name) return expect(existsSync(fileOfPage(pathname)), href).toBe(true);
  const answers = { ...state.declares, accept: 'yes' };
  expect(Object.keys(answers).filter((field) => searchParams.has(field))).toEqual([]);
  const { form, wrong } = readForm(operations[name], { ...Object.fromEntries(searchParams), ...answers });
  expect(wrong).toEqual([]);
  const { refused, why, runbook } = await prepare(name, installed.planId, form);
  expect(why ?? refused ?? null, href).toBeNull();
  expect(runbook?.steps.filter(({ host }) => state.off?.includes(host)).map(({ id }) => id)).toEqual([]);
}

describe.each(problemKinds)('the suggested action for %s', { timeout: 120_000 }, (kind) => {
  test.each(cases[kind])('offers a usable action for %s (%s)', async (_title, action, given) => {
    const actions = (await problemsIn(given))
      .filter((problem) => problem.kind === kind)
      .map((problem) => problem.action);
    expect(actions.map(({ name }) => name)).toContain(action);
    for (const each of actions) await expectToWork(each);
  });
});

test.each<[string, State]>([
  ['the host is off', { off }],
  ['maintenance is ending', { run: { kind: 'end-maintenance', state: 'running', finishedAt: null } }],
])('host-demoted is not reported while %s', async (_title, given) => {
  expect((await problemsIn({ ...given, demoted: off })).map(({ kind }) => kind)).not.toContain('host-demoted');
});
