import { describe, expect, test } from 'vitest';
import { healthOf } from '@/lib/cluster/health/health';
import { mysqlGroupSamplePlan, type Situation, sampleClusterView } from '@/lib/cluster/health/testing';
import { successfulReading } from '@/lib/cluster/reading';
import type { StorageReading } from '@/lib/cluster/readings';
import { ClusterObjects } from '@/lib/kubernetes/cluster-objects';
import { internalAddressOf, planSchema } from '@/lib/plan/schema';
import { plannedProblems } from './planned';
import { emptyTracking, track } from './track';

const { hosts } = mysqlGroupSamplePlan;
const names = hosts.map(({ name }) => name);
const reading = <T>(value: T) => successfulReading(value, 0);

/** The problems that alert within an hour while node-2 is in maintenance. */
function alertsIn(situation: Situation) {
  const { plan = mysqlGroupSamplePlan } = situation;
  const view = { ...sampleClusterView(situation), maintenance: ['node-2'] };
  const health = healthOf({ planId: 'p', plan, view, now: 0, operationLink: () => null });
  const context = { planned: plannedProblems(plan, view, health, null), cluster: { id: 'p', name: 'p' }, muted: false };
  const { tracking } = track(emptyTracking, health, { ...context, now: 0 });
  return track(tracking, health, { ...context, now: 3_600_000 }).alerts.flatMap(({ problems }) => problems);
}

function podsOf(namespace: string, app: string, failed: string[]) {
  const objects = new ClusterObjects();
  for (const name of names)
    objects.pod({
      metadata: { namespace, name, labels: { app } },
      spec: { nodeName: name, containers: [] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: failed.includes(name) ? 'False' : 'True' }] },
    });
  return objects.reading();
}

const degradedStorage = (kind: string, more: Partial<StorageReading> = {}): Situation => ({
  plan: planSchema.parse({
    ...mysqlGroupSamplePlan,
    storage: { kind },
    hosts: hosts.map((host) => ({ ...host, roles: kind === 'ceph' ? [...host.roles, kind] : host.roles })),
  }),
  readings: { storage: reading<StorageReading>({ state: 'limited', found: 'shop/data', ...more }) },
});

const longhorn = (failedManagers: string[], failedReplicas: string[]): Situation => ({
  ...degradedStorage('longhorn', {
    replicas: [{ of: 3, readyOn: names.filter((name) => !failedReplicas.includes(name)) }],
  }),
  objects: { longhorn: podsOf('longhorn-system', 'longhorn-manager', failedManagers).longhorn },
});

function builders(failed: string[]): Situation {
  const state = sampleClusterView().rainbond ?? expect.fail('no Rainbond');
  const pods = names.map((node) => ({
    name: node,
    node,
    ready: !failed.includes(node),
    state: 'Running',
    restarts: 0,
  }));
  const components = state.components.map((each) =>
    each.name === 'rbd-chaos' ? { ...each, pods, ready: 3 - failed.length } : each,
  );
  return { readings: { rainbond: reading({ ...state, components }) } };
}

describe.each<[string, string, (failed: string[]) => Situation]>([
  [
    'an etcd member',
    'etcd-quorum',
    (failed) => ({
      readings: {
        etcd: reading(
          hosts.map((host) => ({
            address: internalAddressOf(host),
            votes: !failed.includes(host.name),
            learner: false,
            found: '',
          })),
        ),
      },
    }),
  ],
  [
    'an API server',
    'kubernetes-api',
    (failed) => ({
      readings: {
        api: reading({
          servers: names.map((host) => ({ host, address: '', ready: !failed.includes(host), found: '' })),
          p50: 1,
          p99: 1,
        }),
      },
    }),
  ],
  [
    'a MySQL member',
    'database',
    (failed) => ({ objects: { mysql: podsOf('slipway-database', 'mysql', failed).mysql } }),
  ],
  ['a builder', 'builds', builders],
  [
    'a Ceph OSD',
    'storage-io',
    (failed) => ({ ...degradedStorage('ceph'), objects: { ceph: podsOf('rook-ceph', 'rook-ceph-osd', failed).ceph } }),
  ],
  ['a Longhorn manager', 'storage-io', (failed) => longhorn(failed, [])],
  ['a Longhorn replica', 'storage-io', (failed) => longhorn([], failed)],
  ['a Longhorn replica beside a stopped manager', 'storage-io', (failed) => longhorn(['node-2'], failed)],
])('%s', (_title, capability, failing) => {
  const alerted = (failed: string[], off: string[] = []) =>
    alertsIn({ ...failing(failed), off }).map((problem) => problem.capability?.id);

  test('raises no alert if it fails on the host in maintenance, running or off', () => {
    expect([...alerted(['node-2']), ...alerted(['node-2'], ['node-2'])]).toEqual([]);
  });

  test('alerts if it fails on another host', () => {
    expect(alerted(['node-3'])).toEqual([capability]);
    expect(alerted(['node-2', 'node-3'])).toContain(capability);
    expect(alerted(['node-2', 'node-3'], ['node-2'])).toContain(capability);
  });
});

const off = ['node-2'];
const cordoned = sampleClusterView({ off }).nodes.map((node) => ({ ...node, schedulable: node.name === 'node-1' }));

test.each<[string, Situation, string]>([
  ['a missing member whose host is unknown', { mysql: 2 }, 'degraded/database'],
  ['another cordoned node', { off, objects: { nodes: cordoned } }, 'limited/scheduling'],
  [
    'a stuck pod elsewhere',
    { off, objects: { withClaims: { ready: 0, of: 1, unreadyOn: ['node-3'] } } },
    'limited/storage-io',
  ],
  [
    'damaged data in Ceph',
    { off, ...degradedStorage('ceph', { otherFault: '1 scrub errors' }) },
    'degraded/storage-io',
  ],
])('maintenance doesn’t hide %s', (_title, situation, id) => {
  expect(alertsIn(situation)).toMatchObject([{ id }]);
});

test('the alert names another host’s gateway, even if the one in maintenance has a worse fault', () => {
  const gateways = reading([
    { host: 'node-2', state: 'empty' as const },
    { host: 'node-3', state: 'stale' as const },
  ]);
  expect(alertsIn({ readings: { gateways } })).toMatchObject([
    { capability: { detail: { key: 'gatewaysStale', values: { hosts: 'node-3' } } } },
  ]);
});
