import { expect, test } from 'vitest';
import { buildPlan, outside } from '../testing/build-plan';
import { modelOf } from './model';
import { availabilitySummaryLines } from './survival-lines';

const lines = (plan: Parameters<typeof modelOf>[0]) =>
  availabilitySummaryLines(modelOf(plan)).map(({ kind, tolerance: { capability, points, tolerates }, also }) =>
    [kind, capability, kind === 'point' ? points.join(' ') : tolerates, also.join(' ')].join(' | '),
  );

test('lists Kubernetes, etcd quorum, and a single NFS server with its dependents', () => {
  const plan = buildPlan(['all', 'all nfs', 'all'], { ...outside, storage: { kind: 'nfs-server' } });
  expect(lines(plan)).toEqual([
    'survives | kubernetes-api | 1 | application-entry scheduling',
    'quorum | etcd-quorum | 1 | ',
    'point | storage-io | host:1 | builds rainbond-console',
  ]);
});

test('reports quorum as the root cause with two etcd members', () => {
  expect(lines(buildPlan(['all', 'all']))).toEqual(['point | etcd-quorum | host:0 host:1 | kubernetes-api scheduling']);
});

test('an empty plan lacks the API, quorum and scheduling', () => {
  expect(lines(buildPlan([]))).toEqual([
    'missing | kubernetes-api | 0 | ',
    'missing | etcd-quorum | 0 | ',
    'missing | scheduling | 0 | ',
  ]);
});
