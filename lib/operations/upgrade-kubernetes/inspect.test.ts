import { afterEach, beforeEach, expect, test } from 'vitest';
import { fakeNode, paths } from '@/lib/cluster/testing';
import { ApiClient } from '@/lib/kubernetes/api-client';
import { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { goldenInput } from '@/lib/runbook/testing';
import { readPreUpgradeState } from './inspect';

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

const { plan: golden } = goldenInput('upgrade-kubernetes');
/** One control plane and four workers. */
const plan = {
  ...golden,
  hosts: golden.hosts.map((host, index) => ({
    ...host,
    roles: index === 0 ? host.roles : (['worker'] as const).slice(),
  })),
};
const [first = '', ...workers] = plan.hosts.map(({ name }) => name);

const part = (component: string, tag: string, ready = 'True') => ({
  metadata: {
    ...{ name: `${component}-${first}`, namespace: 'kube-system', labels: { component } },
    ownerReferences: [{ kind: 'Node', controller: true }],
  },
  spec: { nodeName: first, containers: [{ name: component, image: `registry.k8s.io/${component}:${tag}` }] },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: ready }] },
});
const pod = (name: string, node: string, cpu: string) => ({
  metadata: {
    name,
    namespace: 'web',
    labels: { app: 'shop' },
    ownerReferences: [{ kind: 'ReplicaSet', controller: true }],
  },
  spec: { nodeName: node, containers: [{ name: 'main', resources: { requests: { cpu, memory: '1Gi' } } }] },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

function fill(pods: object[], { budgets = [] as object[], etcd = 'True' } = {}) {
  plan.hosts.forEach((_, index) => {
    const node = fakeNode(plan, index);
    const nodeInfo = {
      kubeletVersion: index === 2 ? 'v1.36.1' : 'v1.36.3',
      containerRuntimeVersion: 'containerd://2.3.7',
    };
    const taints = index === 0 ? [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] : [];
    api.list(paths.nodes, { ...node, spec: { taints }, status: { ...node.status, nodeInfo } });
  });
  api.list(paths.pods, part('kube-apiserver', 'v1.36.3'), part('etcd', '3.6.8-0', etcd), ...pods);
  api.list('/apis/policy/v1/poddisruptionbudgets', ...budgets);
  api.list('/api/v1/persistentvolumes');
  api.list('/api/v1/secrets');
}
const budget = (disruptionsAllowed: number) => ({
  metadata: { name: 'shop', namespace: 'web' },
  spec: { selector: { matchLabels: { app: 'shop' } } },
  status: { disruptionsAllowed, currentHealthy: 3, desiredHealthy: 3 - disruptionsAllowed, expectedPods: 3 },
});

test('reports the oldest running version of each component', async () => {
  fill([]);
  expect(await readPreUpgradeState(client, plan, [])).toMatchObject({
    running: { oldest: 'v1.36.3', newest: 'v1.36.3', kubelet: 'v1.36.1' },
    ...{ etcd: '3.6.8', containerd: '2.3.7', ill: [], strangers: [] },
  });
});

test('reports control planes with unready etcd, and nodes that are not in the plan', async () => {
  fill([], { etcd: 'False' });
  api.list(paths.nodes, { ...fakeNode(plan, 1), metadata: { name: 'by-hand' } });
  expect(await readPreUpgradeState(client, plan, [])).toMatchObject({ ill: [first], strangers: ['by-hand'] });
});

test('limits concurrent drains by the strictest disruption budget', async () => {
  fill(
    workers.map((name, index) => pod(`shop-${index}`, name, '1')),
    { budgets: [budget(2)] },
  );
  expect((await readPreUpgradeState(client, plan, [])).atOnce).toBe(2);
});

test('limits concurrent drains by the free capacity of the other nodes', async () => {
  // Each of three workers has 8 CPUs: the pods of two don't fit on the third.
  fill(workers.map((name, index) => pod(`shop-${index}`, name, '4')));
  expect((await readPreUpgradeState(client, plan, [])).atOnce).toBe(1);
});
