import { expect, test } from 'vitest';
import { templateLines } from '@/components/plans/template-card';
import { newPlan, type PlanTemplate } from '@/lib/plan/new-plan';

const linesOf = (template: PlanTemplate) => templateLines(newPlan('x', template, () => 0));

test('the three-host template tolerates one host failure but not two', () => {
  expect(linesOf('three-hosts')).toEqual([
    { state: 'passed', key: 'tolerates', values: { count: 1 } },
    { state: 'failed', key: 'quorum', values: { over: 2, quorum: 2, members: 3 } },
  ]);
});

test('the three-host Rainbond template also tolerates one host failure', () => {
  expect(linesOf('rainbond-three-hosts')).toEqual(linesOf('three-hosts'));
});

test('the six-host template tolerates the loss of any host and most host pairs', () => {
  expect(linesOf('six-hosts')).toEqual([
    { state: 'passed', key: 'tolerates', values: { count: 1 } },
    { state: 'degraded', key: 'pairs', values: { survived: 12, of: 15 } },
  ]);
});

test('the nine-host template tolerates the loss of any two hosts except two etcd members', () => {
  expect(linesOf('nine-hosts')).toEqual([
    { state: 'passed', key: 'tolerates', values: { count: 1 } },
    { state: 'degraded', key: 'pairs', values: { survived: 33, of: 36 } },
  ]);
});

test('the single-host template has no fault tolerance', () => {
  expect(linesOf('one-host')).toEqual([{ state: 'failed', key: 'tolerates', values: { count: 0 } }]);
});
