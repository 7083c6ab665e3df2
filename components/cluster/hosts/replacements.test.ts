import { expect, test } from 'vitest';
import type { NodeView } from '@/lib/cluster/view';
import { withoutHost } from '@/lib/plan/hosts/without-host';
import { samplePlan } from '@/lib/plan/samples';
import { addReplacementHost, lostHosts, pendingReplacements, wrongFields } from './replacements';

const plan = samplePlan();
const [first, second] = plan.hosts;
if (!first || !second) throw new Error('the sample has too few hosts');
const left = withoutHost(plan, first.name);
const successor = { name: 'new', address: '10.0.0.99', internalAddress: '' };

function lost(state: 'answering' | 'away', ready: string[], silent = 0, finished = true) {
  const view = {
    api: { state, at: 0, silentSince: null, problem: '' },
    nodes: ready.map((each, at) => ({ name: plan.hosts[at]?.name, ready: each }) as NodeView),
    unreached: plan.hosts.slice(0, silent).map(({ name }) => ({ host: name, code: 'timeout', values: {} })),
  };
  return lostHosts(plan, view, finished).map(({ host, stage }) => `${host.name} ${stage}`);
}

test('treats unreachable and deleted nodes as lost, but not NotReady or joining nodes', () => {
  expect(lost('answering', ['unknown', 'not-ready'])).toEqual(['node-1 remove', 'node-3 remove']);
  expect(lost('answering', ['ready'], 0, false)).toEqual([]);
});

test('host replacement starts with etcd recovery after quorum loss, unless all hosts are unreachable', () => {
  expect([1, 2, 3].map((silent) => lost('away', [], silent))).toEqual([[], ['node-1 etcd', 'node-2 etcd'], []]);
});

test('appends a replacement host with the old host’s roles and login, but not its disks', () => {
  const edited = addReplacementHost(left, { ...first, disks: ['/dev/sdb'] }, successor);
  expect(edited.hosts.at(-1)).toEqual({ ...first, ...successor });
  expect(pendingReplacements([first], left, left)).toMatchObject([{ stage: 'add' }]);
  expect(pendingReplacements([first, second], left, edited)).toMatchObject([{ stage: 'install' }, { stage: 'add' }]);
});

test('lets a replacement reuse the lost host’s name and address, but not another host’s', () => {
  expect(wrongFields(left, first)).toEqual([]);
  expect(wrongFields(left, second)).toEqual(['name', 'address']);
  expect(wrongFields(left, { name: 'a b', address: '10.0.0.300', internalAddress: 'x' })).toHaveLength(3);
});
