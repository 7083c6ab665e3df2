import { describe, expect, test } from 'vitest';
import { hostClasses, ifEachLost, ifLost } from '@/lib/plan/availability/if-lost';
import { modelOf } from '@/lib/plan/availability/model';
import { sayIfLost } from '@/lib/plan/availability/words/say-if-lost';
import { samplePlan } from '@/lib/plan/samples';
import { buildPlan, outside } from '@/lib/plan/testing/build-plan';
import { strictTranslator } from '@/lib/plan/testing/texts';
import en from '@/messages/en/availability.json';

const t = strictTranslator('en', en);
const cards = (plan: Parameters<typeof modelOf>[0]) =>
  Object.values(ifEachLost(modelOf(plan))).map((loss) => sayIfLost(t, loss));

test("the editor's three cards", () => {
  const plan = buildPlan(['all', 'all nfs', 'all'], { ...outside, storage: { kind: 'nfs-server' } });
  expect(cards(plan)).toEqual([
    'If lost: uploads may stop',
    'If lost: storage, console and 1 more stop',
    'If lost: uploads may stop',
  ]);
});

test('slower adverts move slower', () => {
  expect(cards(samplePlan())[0]).toBe('If lost: failover in 0.9–1.2 s');
});

test('each of two control planes takes the API down', () => {
  expect(cards(samplePlan(({ hosts }) => void hosts.pop()))).toEqual([
    'If lost: API, scheduling stop',
    'If lost: API, scheduling stop',
  ]);
});

test('the only worker takes the pods down', () => {
  const plan = buildPlan(['cp', 'cp', 'cp', 'worker']);
  expect(cards(plan)[3]).toBe('If lost: scheduling stops');
});

test('the only gateway takes applications and console down', () => {
  const plan = buildPlan(['cp worker build', 'cp worker build', 'cp worker build gateway'], {
    ...outside,
    entry: { ...outside.entry, api: outside.entry.application },
  });
  expect(cards(plan)[2]).toBe('If lost: entry, console stop');
});

test('a host that carries it all is told in two words and a count', () => {
  expect(cards(buildPlan(['all'], outside))).toEqual(['If lost: API, entry and 4 more stop']);
});

test('what runs on an unknown host may stop, and what moves may be away', () => {
  expect(cards(buildPlan(['cp', 'cp', 'cp', 'load', 'load'], { storage: { kind: 'built-in' } }))[3]).toBe(
    'If lost: storage may stop',
  );
  const moving = buildPlan(['all', 'all', 'all'], { ...outside, storage: { kind: 'longhorn' } });
  expect(cards(moving)[1]).toMatch(/^If lost: .* may be down for 380–417 s$/);
});

test('what the plan lacks anyway is no loss of a host', () => {
  expect(cards(buildPlan(['cp', 'cp', 'cp']))[1]).toBe('If lost: nothing stops');
});

test('what is worked out for one host of a class is true of each', () => {
  const model = modelOf(buildPlan(['cp', 'cp', 'cp', 'load', 'load', 'load'], outside));
  for (const { id } of model.hosts) expect(ifEachLost(model)[id]).toEqual(ifLost(model, id));
});

describe('host-classes', () => {
  test('hosts with the same part in everything are one class; the one that holds the address is another', () => {
    const plan = buildPlan(['cp', 'cp', 'cp', 'load', 'load', 'load'], {
      ...outside,
      entry: { api: outside.entry.application, application: { kind: 'none' } },
    });
    expect(hostClasses(modelOf(plan))).toEqual([['host:0'], ['host:1', 'host:2'], ['host:3'], ['host:4', 'host:5']]);
  });
});
