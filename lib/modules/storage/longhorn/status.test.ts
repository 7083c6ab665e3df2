import { afterAll, expect, test } from 'vitest';
import { ApiClient } from '@/lib/kubernetes/api-client';
import { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { longhornApi } from './inventory';
import { fetchLonghornStatus } from './status';
import { detached, failed, faulted, type Given, type Host, healthy, serveLonghorn } from './testing';

const server = await FakeApi.open();
const api = await ApiClient.open({ kubeconfig: server.kubeconfig() });
afterAll(() => api.close().then(() => server.close()));
const read = () => fetchLonghornStatus(api, new AbortController().signal);

const full = { ...failed, available: 18 };
const settings = { 'storage-minimal-available-percentage': '10' };

test.each<[string, string, Host[], Given, string[]?]>([
  ['with all replicas', 'up', [healthy, healthy, healthy], {}],
  ['of a stopped application', 'up', [healthy, healthy, healthy], detached],
  ['that was never attached', 'up', [{ replica: 'new' }], { status: { ...detached.status, actualSize: 0 } }],
  ['that a backup cloned', 'up', [failed], { ...faulted, name: 'slipway-backup-1' }],
  ['that is detached and lacks a replica', 'limited', [healthy, healthy, {}], detached],
  ['that is detached and lost a disk', 'limited', [healthy, healthy, { ...healthy, state: 'new-disk' }], detached],
  ['whose failed replica is on a full disk', 'limited', [healthy, healthy, full], {}, ['n2']],
  ['on the same disk with a higher limit', 'limited', [healthy, healthy, full], { settings }],
  ['whose data would not fit', 'limited', [healthy, healthy, { available: 29 }], {}, ['n2']],
  ['whose third host evicts pods', 'limited', [healthy, healthy, { state: 'pressure' }], {}, ['n2']],
  ['that fits on a fourth host', 'limited', [healthy, healthy, full, {}], {}],
  ['that is faulted on full disks', 'down', [full, full, { available: 1 }], faulted, ['n0', 'n1']],
  ['that is faulted on a full system disk', 'down', [{ ...failed, state: 'pressure' }], faulted, ['n0']],
  ['whose only host is off', 'down', [{ ...full, state: 'down' }], faulted],
])('a volume %s is %s, and names only hosts that need space', async (_title, state, hosts, given, fullHosts) => {
  serveLonghorn(server, hosts, given);
  const reading = await read();
  expect([reading.state, reading.fullHosts]).toEqual([state, fullHosts]);
});

test.each([
  [['degraded', 'degraded', 'healthy'], /^pvc-0, web\/data-1$/],
  [['degraded', 'faulted'], /^web\/data-1$/],
  [Array<string>(8).fill('degraded'), /data-4, \+3$/],
])('names at most five of the worst volumes among %j by claim', async (states, found) => {
  serveLonghorn(server, []);
  server.relist(
    `${longhornApi}/volumes`,
    states.map((robustness, at) => ({
      metadata: { name: `pvc-${at}` },
      spec: { numberOfReplicas: 3 },
      status: { robustness, kubernetesStatus: at === 0 ? {} : { namespace: 'web', pvcName: `data-${at}` } },
    })),
  );
  expect((await read()).found).toMatch(found);
});

test('reports each node’s fullest disk, ignoring disks that Longhorn has not measured', async () => {
  const disk = (storageAvailable: number, storageMaximum: number) => ({ storageAvailable, storageMaximum });
  serveLonghorn(server, []);
  server.relist(`${longhornApi}/nodes`, [
    { metadata: { name: 'a' }, status: { diskStatus: { large: disk(500, 1000), small: disk(28, 100) } } },
    { metadata: { name: 'b' }, status: { diskStatus: { fresh: disk(0, 0) } } },
  ]);
  expect((await read()).disks).toEqual({ a: { used: 72, of: 100 } });
});

test.each([
  [0, 'precheck new replica failed: insufficient storage', { state: 'up', found: '', unplaced: ['data'] }],
  [0, 'disks are unavailable', { state: 'up', found: '', unplaced: ['data'] }],
  [4096, 'insufficient storage', { state: 'down', found: 'data' }],
  [0, 'nodes are unavailable', { state: 'down', found: 'data' }],
])(
  'reports a faulted volume with %i bytes of data and the message "%s" as %j',
  async (actualSize, message, expected) => {
    const conditions = [{ type: 'Scheduled', status: 'False', message }];
    serveLonghorn(server, [], { status: { ...faulted.status, actualSize, conditions } });
    expect(await read()).toMatchObject(expected);
  },
);

test.each([
  ['100', 95, 40, 70],
  ['200', 11, 110, 140],
  ['200', 10, 0, 140],
])(
  'with %s percent over-provisioning and %i GiB free, %i of %i GiB are allocatable',
  async (percent, available, left, of) => {
    serveLonghorn(server, [{ scheduled: 30, available }], {
      settings: { ...settings, 'storage-over-provisioning-percentage': percent },
    });
    expect(await read()).toMatchObject({ allocatable: [{ left: left * 2 ** 30, of: of * 2 ** 30 }], limitPercent: 90 });
  },
);

test('names the hosts of a degraded volume’s healthy and failed replicas', async () => {
  serveLonghorn(server, [healthy, failed, { replica: 'new' }]);
  expect((await read()).replicas).toEqual([{ of: 3, readyOn: ['n0'], failedOn: ['n1'] }]);
});
