import { describe, expect, it } from 'vitest';
import type { ClusterObjectsSnapshot } from '@/lib/kubernetes/objects-reading';
import type { RainbondState } from '@/lib/kubernetes/rainbond/state';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { failedReading, successfulReading } from '../reading';
import { emptyReadings, type Readings } from '../readings';
import { evaluateCapabilities } from './capabilities-now';

const at = 1_000;
const full = samplePlan((plan) => withRainbond(plan));

function objects(change: Partial<ClusterObjectsSnapshot> = {}): ClusterObjectsSnapshot {
  return {
    nodes: full.hosts.map((host) => ({
      name: host.name,
      address: host.address,
      ready: 'ready',
      schedulable: true,
      version: 'v1.36.3',
      controlPlane: true,
      cpu: { asked: 4.7, of: 8 },
      memory: { asked: 1, of: 16 },
      pods: 3,
      pressures: [],
    })),
    claims: [{ namespace: 'rbd-system', name: 'a', storageClass: 'nfs-client', bound: true, wanted: true, node: '' }],
    classes: [{ name: 'nfs-client', provisioner: 'nfs' }],
    withClaims: { ready: 1, of: 1 },
    mysql: { ready: 3, of: 3 },
    longhorn: { ready: 0, of: 0 },
    schedulers: { ready: 3, of: 3 },
    ...change,
  };
}

function rainbond(ready: Record<string, [number, number]> = {}): RainbondState {
  const usual = { 'rbd-chaos': [3, 3], 'rbd-mq': [1, 1], 'rbd-app-ui': [2, 2], 'rbd-hub': [2, 2], 'rbd-db': [1, 1] };
  const components = Object.entries({ ...usual, ...ready }).map(([name, [is = 0, wanted = 0]]) => ({
    name,
    ready: is,
    wanted,
    pods: [],
    image: '',
  }));
  return { conditions: [], components, causes: [], version: '', suffix: '' };
}

const servers = (...ready: boolean[]) =>
  ready.map((is, index) => ({ host: `node-${index + 1}`, address: '', ready: is, found: '' }));
const members = (...votes: boolean[]) =>
  votes.map((is, index) => ({ address: `10.0.0.${index}`, votes: is, learner: false, found: '' }));
const ports = (...shut: number[]) =>
  [80, 443, 6060, 7070, 8443].map((port) => ({ port, open: !shut.includes(port), ms: 3, found: '' }));
const service = { address: 'there', state: 'up' as const, ms: 0.84, found: '' };

const entry = (...shut: number[]) => successfulReading({ address: '10.0.0.101', from: '', ports: ports(...shut) }, at);

/** Readings of a healthy cluster. */
function well(change: Partial<Readings> = {}): Readings {
  return {
    objects: successfulReading(objects(), at),
    rainbond: successfulReading(rainbond(), at),
    api: successfulReading({ servers: servers(true, true, true), p50: 4, p99: 38.4 }, at),
    etcd: successfulReading(members(true, true, true), at),
    etcdSpace: successfulReading({ bytes: 9, used: 9, of: 99, full: false }, at),
    entry: entry(),
    vip: emptyReadings().vip,
    gateways: emptyReadings().gateways,
    protection: emptyReadings().protection,
    openNamespaces: emptyReadings().openNamespaces,
    apiVip: emptyReadings().apiVip,
    database: successfulReading(service, at),
    registry: successfulReading(service, at),
    nfs: successfulReading(service, at),
    storage: successfulReading(service, at),
    disks: successfulReading([], at),
    filesystems: successfulReading([], at),
    versions: successfulReading({}, at),
    entryCertificates: successfulReading({ certificates: [], unread: [] }, at),
    certificates: successfulReading([], at),
    ...change,
  };
}

function of(id: CapabilityId, change: Partial<Readings>, plan: Plan = full) {
  const found = evaluateCapabilities({ plan, readings: well(change) }).find((each) => each.id === id);
  if (!found) throw new Error(`no ${id}`);
  return `${found.state} ${found.detail.key}`;
}

const ids: CapabilityId[] = [
  'kubernetes-api',
  'etcd-quorum',
  'application-entry',
  'scheduling',
  'builds',
  'storage-io',
  'registry',
  'database',
  'rainbond-console',
];

describe('cluster capabilities', () => {
  it('all capabilities are up when every check passes', () => {
    const found = evaluateCapabilities({ plan: full, readings: well() });
    expect(found.map(({ id, state }) => [id, state])).toEqual(ids.map((id) => [id, 'up']));
    expect(found.every((each) => each.at === at && each.silentSince === null)).toBe(true);
  });

  it('capabilities are unknown before the first check', () => {
    const found = evaluateCapabilities({ plan: full, readings: emptyReadings() });
    expect(found.map(({ state }) => state)).toEqual(ids.map(() => 'unknown'));
    expect(new Set(found.map(({ detail }) => detail.key))).toEqual(new Set(['asking']));
  });

  it('capabilities become unknown, with a timestamp, when their checks cannot run', () => {
    const before = well();
    const readings = Object.fromEntries(
      Object.entries(before).map(([key, reading]) => [key, failedReading<unknown>(reading, 'no way', 5_000)]),
    ) as unknown as Readings;
    const found = evaluateCapabilities({ plan: full, readings });
    expect(found.map(({ state }) => state)).toEqual(ids.map(() => 'unknown'));
    expect(found.every(({ silentSince, problem }) => silentSince === 5_000 && problem === 'no way')).toBe(true);
  });

  it('reports only the capabilities that the plan provides', () => {
    const found = evaluateCapabilities({ plan: samplePlan(), readings: well() });
    expect(found.map(({ id }) => id)).toEqual(['kubernetes-api', 'etcd-quorum', 'scheduling']);
  });
});

it.each([
  ['up api', servers(true, true, true)],
  ['degraded api', servers(true, false, true)],
  ['down apiNone', servers(false, false, false)],
  ['down apiAddress', [...servers(true, true, true), { host: '', address: 'vip', ready: false, found: '' }]],
])('reports the Kubernetes API as %s', (expected, found) => {
  expect(of('kubernetes-api', { api: successfulReading({ servers: found, p50: 1, p99: 2 }, at) })).toBe(expected);
});

it.each([
  ['up etcd', members(true, true, true)],
  ['degraded etcd', members(true, true, false)],
  ['down etcdLost', members(true, false, false)],
  ['down etcdLost', members()],
  ['degraded etcd', [...members(true, true, true), { address: 'x', votes: false, learner: true, found: '' }]],
])('reports etcd as %s', (expected, found) => {
  expect(of('etcd-quorum', { etcd: successfulReading(found, at) })).toBe(expected);
});

it('lists non-voting etcd members by host name, or by address if not in the plan', () => {
  const plan = samplePlan((each) => {
    each.hosts = each.hosts.map((host, index) => ({ ...host, internalAddress: `10.0.0.${index}` }));
  });
  const readings = well({ etcd: successfulReading(members(true, false, true, true, false), at) });
  const found = evaluateCapabilities({ plan, readings }).find(({ id }) => id === 'etcd-quorum');
  expect(found?.detail.values).toEqual({ votes: 3, of: 5, quorum: 3, away: 2, hosts: 'node-2, 10.0.0.4' });
});

it('reports etcd as down when its database is full, despite quorum', () => {
  expect(of('etcd-quorum', { etcdSpace: successfulReading({ bytes: 99, used: 9, of: 99, full: true }, at) })).toBe(
    'down etcdFull',
  );
});

it.each([
  ['up entry', []],
  ['degraded entrySome', [6060]],
  ['down entryShut', [80, 443, 6060, 7070, 8443]],
])('reports the application entry as %s', (expected, shut) => {
  expect(of('application-entry', { entry: entry(...shut) })).toBe(expected);
});

describe('an application entry with a virtual IP', () => {
  const vip = { kind: 'keepalived' as const, interface: '', virtualRouterId: 51, vrrpVersion: 3 as const };
  const virtual = samplePlan((plan) => {
    plan.entry.application = { ...vip, address: '10.0.0.101', advertIntervalSeconds: 0.3 };
  });
  const held = (holders: string[], unasked: string[] = []) => ({
    vip: successfulReading({ address: '10.0.0.101', holders, unasked }, at),
  });

  it.each([
    ['up vip', ['node-1'], []],
    ['degraded vipTwice', ['node-1', 'node-2'], []],
    ['down vipNobody', [], []],
    // The unreachable host may have the virtual IP.
    ['unknown vipUnasked', [], ['node-3']],
  ])('reports the application entry as %s when the virtual IP is on %j', (expected, holders, unasked) => {
    expect(of('application-entry', held(holders, unasked), virtual)).toBe(expected);
  });

  it('reports the application entry as degraded when two hosts have the virtual IP', () => {
    const both = samplePlan((plan) => {
      withRainbond(plan);
      plan.entry.application = virtual.entry.application;
    });
    expect(of('application-entry', held(['node-1', 'node-2']), both)).toBe('degraded vipTwice');
    expect(of('application-entry', held(['node-1']), both)).toBe('up vip');
  });
});

it.each([
  ['up scheduling', {}],
  ['degraded nodes', { nodes: objects().nodes.map((node, index) => ({ ...node, schedulable: index > 0 })) }],
  ['degraded nodes', { nodes: objects().nodes.slice(1) }],
  ['down nodes', { nodes: objects().nodes.map((node) => ({ ...node, ready: 'unknown' as const })) }],
  ['down schedulerNone', { schedulers: { ready: 0, of: 3 } }],
])('reports pod scheduling as %s', (expected, change) => {
  expect(of('scheduling', { objects: successfulReading(objects(change), at) })).toBe(expected);
});

const pending = { namespace: 'a', name: 'b', storageClass: 'nfs-client', bound: false, wanted: true, node: '' };
it.each([
  ['up claims', {}],
  ['up claimsNone', { claims: [], withClaims: { ready: 0, of: 0 } }],
  ['degraded claimsPending', { claims: [pending] }],
  // With WaitForFirstConsumer, a claim stays Pending until a pod uses it.
  ['up claimsNone', { claims: [{ ...pending, wanted: false }] }],
  ['degraded claimPods', { withClaims: { ready: 0, of: 1 } }],
  ['down classMissing', { classes: [] }],
])('reports storage as %s', (expected, change) => {
  expect(of('storage-io', { objects: successfulReading(objects(change), at) })).toBe(expected);
});

it('storage is down when the NFS server is unreachable, regardless of claim status', () => {
  expect(of('storage-io', { nfs: successfulReading({ ...service, state: 'down' }, at) })).toBe('down nfsDown');
  expect(of('storage-io', { nfs: successfulReading({ ...service, state: 'limited' }, at) })).toBe('degraded nfsBehind');
  expect(of('storage-io', { nfs: emptyReadings().nfs })).toBe('unknown asking');
});

it.each([
  ['builds', 'up componentNamed', { 'rbd-chaos': [3, 3] }],
  ['builds', 'degraded componentNamed', { 'rbd-chaos': [2, 3] }],
  ['builds', 'down componentNamed', { 'rbd-chaos': [0, 3] }],
  ['builds', 'down queueDown', { 'rbd-mq': [0, 1] }],
  ['builds', 'down regionApiDown', { 'rbd-api': [0, 1] }],
  ['rainbond-console', 'degraded component', { 'rbd-app-ui': [1, 2] }],
  ['rainbond-console', 'down component', { 'rbd-app-ui': [0, 2] }],
] as const)('reports the capability %s as %s', (id, expected, ready) => {
  expect(
    of(id, { rainbond: successfulReading(rainbond(ready as unknown as Record<string, [number, number]>), at) }),
  ).toBe(expected);
});

it('the Rainbond console is down if its port is closed, and unknown if it cannot be probed', () => {
  expect(of('rainbond-console', { entry: entry(7070) })).toBe('down consoleShut');
  expect(of('rainbond-console', { entry: failedReading(entry(), 'no way', 1) })).toBe('unknown silent');
});

it('missing Rainbond components are down, not unknown', () => {
  const nothing = { conditions: [], components: [], causes: [], version: '', suffix: '' };
  expect(of('builds', { rainbond: successfulReading(nothing, at) })).toBe('down componentMissing');
});

it.each(['registry', 'database'] as const)('an external %s has the state reported by its probe', (id) => {
  expect(of(id, { [id]: successfulReading({ ...service, state: 'limited' as const, found: 'read_only' }, at) })).toBe(
    'degraded serviceLimited',
  );
  expect(of(id, { [id]: successfulReading({ ...service, state: 'down' as const }, at) })).toBe('down serviceDown');
  expect(of(id, { [id]: successfulReading({ ...service, ms: null }, at) })).toBe('up serviceUp');
});

it('the built-in registry and database use the state of their Rainbond components', () => {
  const inside = samplePlan((plan) => {
    withRainbond(plan);
    plan.registry = { kind: 'built-in' };
    plan.database = { kind: 'built-in' };
  });
  expect(of('registry', {}, inside)).toBe('up component');
  expect(of('database', { rainbond: successfulReading(rainbond({ 'rbd-db': [0, 1] }), at) }, inside)).toBe(
    'down component',
  );
});

it('a database without a credential is unknown', () => {
  const bare = samplePlan((plan) => {
    withRainbond(plan);
    if (plan.database.kind === 'external') plan.database.credential = '';
  });
  expect(of('database', {}, bare)).toBe('unknown noCredential');
});

it('a MySQL group is monitored even without Rainbond', () => {
  const alone = samplePlan((plan) => {
    plan.rainbond = { kind: 'none' };
    plan.database = { kind: 'mysql-group', port: 3306 };
  });
  const readings = { objects: successfulReading(objects({ mysql: { ready: 0, of: 3 } }), at) };
  expect(of('database', readings, alone)).toBe('down mysqlNoMajority');
});

it.each([
  ['up component', 3, 3],
  ['degraded component', 2, 3],
  ['degraded component', 2, 2],
  ['degraded component', 1, 3],
  ['down mysqlNoMajority', 0, 3],
])('a MySQL group is %s with %i of %i members', (state, ready, pods) => {
  const group = samplePlan((plan) => {
    withRainbond(plan);
    plan.database = { kind: 'mysql-group', port: 3306 };
  });
  const readings = { objects: successfulReading(objects({ mysql: { ready, of: pods } }), at) };
  expect(of('database', readings, group)).toBe(state);
  for (const id of ['rainbond-console', 'builds'] as const)
    expect(of(id, readings, group)).toMatch(ready === 0 ? 'down databaseDown' : /^up/);
});

it.each([
  ['up component', 2],
  ['degraded component', 1],
  ['down component', 0],
])('reports a MySQL pair as %s with %i ready members', (state, ready) => {
  const pair = samplePlan((plan) => {
    withRainbond(plan);
    plan.database = { kind: 'mysql-pair', replication: 'semi-synchronous' };
  });
  expect(of('database', { objects: successfulReading(objects({ mysql: { ready, of: 2 } }), at) }, pair)).toBe(state);
});

it.each([
  ['up claims', { ready: 3, of: 3 }],
  ['degraded longhornHosts', { ready: 2, of: 3 }],
  ['down longhornHosts', { ready: 0, of: 3 }],
  ['down componentMissing', { ready: 0, of: 0 }],
])('reports Longhorn storage as %s with the manager status %j', (state, longhorn) => {
  const plan = samplePlan((each) => {
    withRainbond(each);
    each.storage = { kind: 'longhorn', replicas: 3, storageClass: 'longhorn' };
  });
  const classes = [{ name: 'longhorn', provisioner: 'driver.longhorn.io' }];
  expect(of('storage-io', { objects: successfulReading(objects({ longhorn, classes }), at) }, plan)).toBe(state);
});

it.each([
  ['limited', 'degraded volumesDegraded'],
  ['down', 'down volumesFaulted'],
] as const)('with all Longhorn managers ready and %s volumes, storage is %s', (state, said) => {
  const plan = samplePlan((each) => {
    each.storage = { kind: 'longhorn', replicas: 3, storageClass: 'longhorn' };
  });
  const seen = successfulReading(objects({ longhorn: { ready: 3, of: 3 } }), at);
  expect(of('storage-io', { objects: seen, storage: successfulReading({ state, found: 'web/data' }, at) }, plan)).toBe(
    said,
  );
});
