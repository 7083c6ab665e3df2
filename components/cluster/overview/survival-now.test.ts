import { expect, it } from 'vitest';
import { healthOf } from '@/lib/cluster/health/health';
import { mysqlGroupSamplePlan, type Situation, sampleClusterView } from '@/lib/cluster/health/testing';
import { installedModel } from '@/lib/cluster/installed-model';
import { successfulReading } from '@/lib/cluster/reading';
import { samplePlan } from '@/lib/plan/samples';
import { plannedFaultTolerances } from './survival';
import { currentFaultTolerance } from './survival-now';

function tilesIn(situation: Situation) {
  const { plan = mysqlGroupSamplePlan } = situation;
  const view = sampleClusterView(situation);
  const health = healthOf({ planId: 'p', plan, view, now: 0, operationLink: () => null });
  return Object.fromEntries(
    plannedFaultTolerances(plan).map((planned) => [
      planned.id,
      currentFaultTolerance(
        installedModel(plan),
        planned,
        view.capabilities.find(({ id }) => id === planned.id),
        health,
      ),
    ]),
  );
}

it('a healthy cluster has its planned fault tolerance', () => {
  expect(Object.values(tilesIn({}))).toEqual(plannedFaultTolerances(mysqlGroupSamplePlan));
});

it('excludes a powered-off host from the remaining fault tolerance', () => {
  const stops = { kind: 'stops', hosts: ['node-1', 'node-3'] };
  expect(tilesIn({ off: ['node-2'] })).toMatchObject({
    'etcd-quorum': stops,
    'rainbond-console': stops,
    'application-entry': { kind: 'more', count: 1 },
  });
});

it('losing a non-etcd host does not reduce etcd fault tolerance', () => {
  const plan = samplePlan(() => {}, 'nine-hosts');
  const off = plan.hosts
    .filter(({ roles }) => !roles.includes('etcd'))
    .slice(-1)
    .map(({ name }) => name);
  const etcd = successfulReading(
    ['a', 'b', 'c'].map((address) => ({ address, votes: true, learner: false, found: '' })),
    0,
  );
  expect(tilesIn({ plan, off, readings: { etcd } })['etcd-quorum']).toMatchObject({ kind: 'more', count: 1 });
});

it('reports no redundancy after a component fault, during an outage or without status data', () => {
  expect(tilesIn({ mysql: 2 })).toMatchObject({ database: { kind: 'stops' }, builds: { kind: 'stops' } });
  const gateways = successfulReading([{ host: 'node-1', state: 'stale' as const }], 0);
  expect(tilesIn({ readings: { gateways } })['application-entry']?.kind).toBe('reduced');
  expect(tilesIn({ mysql: 0 }).database?.kind).toBe('none');
  expect(tilesIn({ blind: true }).database?.kind).toBe('unknown');
});
