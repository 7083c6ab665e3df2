import { expect, it } from 'vitest';
import { assess } from '@/lib/plan/availability/assess';
import { modelOf } from '@/lib/plan/availability/model';
import { buildPlan, outside } from '@/lib/plan/testing/build-plan';
import { failureFrom } from './failing';
import { countsOf, worstFirst } from './verdict-list';

const model = modelOf(buildPlan(['all', 'all nfs', 'all'], { ...outside, storage: { kind: 'nfs-server' } }));
const verdicts = assess(model, failureFrom(model, { mode: 'lost', parts: ['host:1'] }));

it('sorts simulation results by severity and preserves the order of ties', () => {
  const sorted = worstFirst(verdicts);
  expect(sorted.slice(0, 5).map(({ capability, state }) => `${capability} ${state}`)).toEqual([
    'storage-data data-lost',
    'builds down',
    'storage-io down',
    'rainbond-console down',
    'uploads down',
  ]);
  expect(sorted).toHaveLength(verdicts.length);
});

it('sorts certain simulation results before uncertain ones', () => {
  const [first] = verdicts;
  if (!first) throw new Error('no verdict');
  const [sure, may] = [true, false].map((certain) => ({ ...first, state: 'down' as const, certain }));
  if (!sure || !may) throw new Error('no verdict');
  expect(worstFirst([may, sure])).toEqual([sure, may]);
});

it('counts simulation results by state, omitting zero counts', () => {
  expect(countsOf(verdicts)).toEqual([
    { state: 'data-lost', count: 1 },
    { state: 'down', count: 4 },
    { state: 'degraded', count: 2 },
    { state: 'up', count: 5 },
  ]);
  expect(countsOf([])).toEqual([]);
});
