import { expect, it } from 'vitest';
import { operationLink } from '@/lib/operations/link';
import { successfulReading } from '../reading';
import { healthOf } from './health';
import { mysqlGroupSamplePlan, sampleClusterView } from './testing';

const plan = structuredClone(mysqlGroupSamplePlan);
Object.assign(plan.rainbond, { console: false });

it.each<[Record<string, number>, string, string[]]>([
  [{}, 'healthy', []],
  [{ 'rbd-app-ui': 1 }, 'warning', ['console-unmanaged']],
  [{ 'rbd-app-ui': 0 }, 'down', ['down/rainbond-console', 'console-unmanaged']],
])('with no console in the plan and the ready pods %j, the cluster is %s', (pods, state, ids) => {
  const components = Object.entries({ 'rbd-chaos': 1, ...pods }).map(([name, ready]) => ({
    name,
    ready,
    wanted: 1,
    pods: [],
    image: '',
  }));
  const rainbond = successfulReading({ conditions: [], components, causes: [], version: '', suffix: '' }, 0);
  const view = sampleClusterView({ plan, readings: { rainbond } });
  expect(healthOf({ planId: 'p', plan, view, now: 0, operationLink })).toMatchObject({
    state,
    problems: ids.map((id) => ({ id })),
  });
});
