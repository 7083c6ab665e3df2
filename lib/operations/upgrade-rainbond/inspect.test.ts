import { afterEach, beforeEach, expect, test } from 'vitest';
import { fakeNode, paths } from '@/lib/cluster/testing';
import { ApiClient } from '@/lib/kubernetes/api-client';
import { pod } from '@/lib/kubernetes/rainbond/testing/rainbond-fixture';
import { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { goldenInput } from '@/lib/runbook/testing';
import { inspectRainbond } from './inspect';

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

const { plan } = goldenInput('upgrade-rainbond');
const component = (name: string, image: string) => ({
  metadata: { name },
  spec: { image: `registry.example/rainbond/${image}` },
  status: { replicas: 1, readyReplicas: 1 },
});

function fill(pods: object[], nodes = [fakeNode(plan, 0)]) {
  const own = '/apis/rainbond.io/v1alpha1/namespaces/rbd-system';
  api.list(`${own}/rainbondclusters`, { metadata: { name: 'rainbondcluster' }, spec: {} });
  api.list(
    `${own}/rbdcomponents`,
    component('rbd-api', 'rbd-api:v6.9.8-release'),
    component('rbd-worker', 'rbd-worker:v6.9.3-release'),
    component('rbd-monitor', 'rbd-monitor:v2.20.0'),
  );
  api.list('/api/v1/namespaces/rbd-system/pods', ...pods);
  api.list(paths.nodes, ...nodes);
}
const well = [
  pod('rainbond-operator-1', { ready: true, labels: { release: 'rainbond-operator' } }),
  ...['rbd-api-1', 'rbd-worker-1', 'rbd-monitor-1'].map((name) => pod(name, { ready: true })),
];

test('reads releases only from the tags of Rainbond’s own images', async () => {
  fill(well);
  expect(await inspectRainbond(client)).toEqual({ running: { oldest: '6.9.3', newest: '6.9.8' }, ill: [], nodes: [] });
});

test('reports unready components, a missing operator and NotReady nodes', async () => {
  const node = fakeNode(plan, 0);
  const conditions = [{ type: 'Ready', status: 'False' as const }];
  fill([pod('rbd-api-1'), ...well.slice(2)], [{ ...node, status: { ...node.status, conditions } }]);
  expect(await inspectRainbond(client)).toMatchObject({
    ill: [
      { name: 'rainbond-operator', ready: 0, wanted: 1 },
      { name: 'rbd-api', ready: 0, wanted: 1 },
    ],
    nodes: ['node-1'],
  });
});
