import { describe, expect, test } from 'vitest';
import { hostClasses, hostLossImpacts, ifLost } from '@/lib/plan/availability/if-lost';
import { modelOf } from '@/lib/plan/availability/model';
import { formatHostLossImpact } from '@/lib/plan/availability/words/format-host-loss-impact';
import { samplePlan } from '@/lib/plan/samples';
import { buildPlan, outside } from '@/lib/plan/testing/build-plan';
import { strictTranslator } from '@/lib/plan/testing/texts';
import en from '@/messages/en/availability.json';

const t = strictTranslator('en', en);
const cards = (plan: Parameters<typeof modelOf>[0]) =>
  Object.values(hostLossImpacts(modelOf(plan))).map((loss) => formatHostLossImpact(t, loss));

test('impact of a single host failure', () => {
  const plan = buildPlan(['all', 'all nfs', 'all'], { ...outside, storage: { kind: 'nfs-server' } });
  expect(cards(plan)).toEqual([
    'If lost: uploads may stop',
    'If lost: storage, console and 2 more stop',
    'If lost: uploads may stop',
  ]);
});

test('failover time follows the VRRP advertisement interval', () => {
  expect(cards(samplePlan())[0]).toBe('If lost: failover in 0.9–1.2 s');
});

test('losing either of two control planes stops the API', () => {
  expect(cards(samplePlan(({ hosts }) => void hosts.pop()))).toEqual([
    'If lost: API, scheduling stop',
    'If lost: API, scheduling stop',
  ]);
});

test('losing the only worker stops scheduling', () => {
  const plan = buildPlan(['cp', 'cp', 'cp', 'worker']);
  expect(cards(plan)[3]).toBe('If lost: scheduling stops');
});

test('losing the only gateway stops application traffic and the Rainbond console', () => {
  const plan = buildPlan(['cp worker build', 'cp worker build', 'cp worker build gateway'], {
    ...outside,
    entry: { ...outside.entry, api: outside.entry.application },
  });
  expect(cards(plan)[2]).toBe('If lost: entry, console stop');
});

test('the summary lists two unavailable capabilities and a count of the rest', () => {
  expect(cards(buildPlan(['all'], outside))).toEqual(['If lost: API, entry and 4 more stop']);
});

test('reports a possible outage for pods whose host is unknown', () => {
  expect(cards(buildPlan(['cp', 'cp', 'cp', 'load', 'load'], { storage: { kind: 'built-in' } }))[3]).toBe(
    'If lost: storage may stop',
  );
  const moving = buildPlan(['all', 'all', 'all'], { ...outside, storage: { kind: 'longhorn' } });
  expect(cards(moving)[1]).toMatch(/^If lost: .* may be down for 380–417 s$/);
});

test('ignores capabilities that the plan already lacks', () => {
  expect(cards(buildPlan(['cp', 'cp', 'cp']))[1]).toBe('If lost: nothing stops');
});

test('assessing equivalent hosts as a group matches assessing each host', () => {
  const model = modelOf(buildPlan(['cp', 'cp', 'cp', 'load', 'load', 'load'], outside));
  for (const { id } of model.hosts) expect(hostLossImpacts(model)[id]).toEqual(ifLost(model, id));
});

describe('grouping equivalent hosts', () => {
  test('groups equivalent hosts, with the VIP holder in its own class', () => {
    const plan = buildPlan(['cp', 'cp', 'cp', 'load', 'load', 'load'], {
      ...outside,
      entry: { api: outside.entry.application, application: { kind: 'none' } },
    });
    expect(hostClasses(modelOf(plan))).toEqual([['host:0'], ['host:1', 'host:2'], ['host:3'], ['host:4', 'host:5']]);
  });
});
