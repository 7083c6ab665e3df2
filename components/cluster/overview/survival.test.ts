import { expect, it } from 'vitest';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { plannedFaultTolerances } from './survival';

const of = (change: Parameters<typeof samplePlan>[0]) =>
  Object.fromEntries(plannedFaultTolerances(samplePlan(change)).map((each) => [each.id, each]));

it('computes fault tolerance for three hosts and uses the declared availability of external services', () => {
  const found = of((plan) => withRainbond(plan));
  expect(Object.keys(found)).toHaveLength(9);
  expect(found['kubernetes-api']).toMatchObject({ kind: 'survives', count: 1 });
  expect(found.database).toMatchObject({ kind: 'declared' });
});

it('names the host that is a capability’s single point of failure', () => {
  const found = of((plan) => {
    withRainbond(plan);
    plan.registry = { kind: 'built-in' };
  });
  expect(found.registry).toMatchObject({ kind: 'stops', hosts: ['node-1'] });
});
