import { afterEach, beforeEach, expect, it } from 'vitest';
import { fakeNode, paths } from '@/lib/cluster/testing';
import { ApiClient } from '@/lib/kubernetes/api-client';
import { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { samplePlan } from '@/lib/plan/samples';
import { isNeverEvictable, readPreRemovalState } from './inspect';

let api: FakeApi;
let client: ApiClient;
beforeEach(async () => {
  api = await FakeApi.open();
  client = await ApiClient.open({ kubeconfig: api.kubeconfig() });
});
afterEach(async () => {
  await client.close();
  api.close();
});

const plan = samplePlan();
const [first = '', second = ''] = plan.hosts.map(({ name }) => name);
const gib = 2 ** 30;

type PodOptions = { kind?: string; labels?: object; node?: string; memory?: string; emptyDir?: object; phase?: string };
function pod(
  name: string,
  { kind, labels, node = first, memory = '1Gi', emptyDir, phase = 'Running' }: PodOptions = {},
) {
  return {
    metadata: { name, namespace: 'web', labels, ...(kind && { ownerReferences: [{ kind, controller: true }] }) },
    spec: {
      nodeName: node,
      containers: [{ name: 'main', resources: { requests: { cpu: '1', memory } } }],
      volumes: emptyDir ? [{ name: 'scratch', emptyDir }] : [],
    },
    status: { phase, conditions: [{ type: 'Ready', status: 'True' }] },
  };
}
const budget = (name: string, app: string, status: object) => ({
  metadata: { name, namespace: 'web' },
  spec: { selector: { matchLabels: { app } } },
  status,
});
const volume = (name: string, hosts: string[], claim?: string) => ({
  metadata: { name },
  spec: {
    capacity: { storage: '10Gi' },
    ...(claim && { claimRef: { namespace: 'web', name: claim } }),
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: hosts }] }],
      },
    },
  },
});

function fill(pods: object[], { budgets = [], volumes = [] }: { budgets?: object[]; volumes?: object[] } = {}) {
  for (const [index, host] of plan.hosts.entries()) {
    const node = fakeNode(plan, index);
    const labels = { ...node.metadata.labels, 'kubernetes.io/hostname': host.name };
    api.list(paths.nodes, { ...node, metadata: { ...node.metadata, labels } });
  }
  api.list(paths.pods, ...pods);
  api.list('/apis/policy/v1/poddisruptionbudgets', ...budgets);
  api.list('/api/v1/persistentvolumes', ...volumes);
}

it('lists pods without a controller, but not DaemonSet or static pods', async () => {
  fill([
    pod('by-hand'),
    pod('done', { phase: 'Succeeded' }),
    pod('made', { kind: 'ReplicaSet' }),
    pod('agent', { kind: 'DaemonSet' }),
    pod('static', { kind: 'Node' }),
    pod('elsewhere', { node: second }),
  ]);
  const look = await readPreRemovalState(client, first);
  expect(look.alone).toEqual(['web/by-hand']);
  expect(look.room.asked).toEqual({ cpu: 2, memory: 2 * gib });
});

it('lists the nodes that have a Ready pod for each app label', async () => {
  const member = { kind: 'DaemonSet', labels: { app: 'db' } };
  const ill = { ...pod('ill', member), status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }] } };
  fill([ill, pod('well', { ...member, node: second }), pod('namesake', { labels: member.labels })]);
  expect((await readPreRemovalState(client, first)).members).toEqual({ 'web/db': [second, first] });
});

it('distinguishes permanently from temporarily blocking disruption budgets', async () => {
  const of = (app: string) => pod(app, { kind: 'ReplicaSet', labels: { app } });
  fill([of('free'), of('broken'), of('strict'), of('twice')], {
    budgets: [
      budget('free', 'free', { disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2 }),
      budget('broken', 'broken', { disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 2 }),
      budget('strict', 'strict', { disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1 }),
      budget('one', 'twice', { disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2 }),
      budget('two', 'twice', { disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2 }),
    ],
  });
  const { held } = await readPreRemovalState(client, first);
  expect(held.map(({ pod: name, budget: by, why }) => [name, by, why])).toEqual([
    ['web/broken', 'broken', 'now'],
    ['web/strict', 'strict', 'never'],
    ['web/twice', 'one, two', 'several'],
  ]);
});

it('treats the disruption budget of an operator-managed pod as temporary', async () => {
  const made = pod('engines', { labels: { app: 'engines' } });
  const ownerReferences = [{ apiVersion: 'longhorn.io/v1beta2', kind: 'InstanceManager', controller: true }];
  fill([{ ...made, metadata: { ...made.metadata, ownerReferences } }], {
    budgets: [
      budget('engines', 'engines', { disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1 }),
    ],
  });
  const { held } = await readPreRemovalState(client, first);
  expect(held.map((each) => [each.why, isNeverEvictable(each)])).toEqual([['operator', false]]);
});

it('finds node-local volumes, and emptyDir volumes with their size', async () => {
  fill([pod('cache', { kind: 'ReplicaSet', emptyDir: {} }), pod('ram', { emptyDir: { medium: 'Memory' } })], {
    volumes: [
      volume('own', [first], 'data'),
      volume('free', [first]),
      volume('both', [first, second], 'shared'),
      volume('other', [second]),
      { metadata: { name: 'nfs' }, spec: { capacity: { storage: '1Gi' } } },
    ],
  });
  const used = [{ usedBytes: 5 * gib }, { usedBytes: gib, pvcRef: { name: 'x' } }];
  const pods = [{ podRef: { namespace: 'web', name: 'cache' }, volume: used }];
  api.answer(`/api/v1/nodes/${first}/proxy/stats/summary`, { pods });
  const look = await readPreRemovalState(client, first);
  expect(look.volumes).toEqual([
    { name: 'free', claim: '', bytes: 10 * gib },
    { name: 'own', claim: 'web/data', bytes: 10 * gib },
  ]);
  expect(look.local).toEqual([{ pod: 'web/cache', bytes: 5 * gib }]);
});

it('reports unknown sizes for an unreachable host instead of failing', async () => {
  fill([pod('cache', { kind: 'ReplicaSet', emptyDir: {} })]);
  expect((await readPreRemovalState(client, first)).local).toEqual([{ pod: 'web/cache', bytes: null }]);
});
