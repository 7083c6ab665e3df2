import { expect, test } from 'vitest';
import { modelOf } from '@/lib/plan/availability/model';
import { newPlan } from '@/lib/plan/new-plan';
import { drillRisks, drillSections } from './sections';

const plan = newPlan('shop', 'rainbond-three-hosts');

test.each([
  [5, 1, true],
  [120, 1, false],
  [120, 3, true],
  [undefined, 3, false],
  [undefined, 8, true],
])(
  'with a failover time of %s, a drill of %d min says that pods move, without a risk to accept: %s',
  (applicationFailoverSeconds, minutes, warns) => {
    const model = modelOf({ ...plan, kubernetes: { ...plan.kubernetes, applicationFailoverSeconds } });
    const risks = drillRisks(model, ['node-1'], { localClaims: [], backedUp: true });
    expect(risks).toEqual([]);
    const chosen = { names: ['node-1'], skipped: [], minutes, risks, urls: [], components: [], gatewayRetries: true };
    const lines = drillSections(plan, model, chosen).flatMap((section) => section.lines);
    expect(lines.some(({ text }) => text === 'what.moves')).toBe(warns);
  },
);

test('the review predicts the gateway’s retry only for a cluster that has it', () => {
  const lines = (gatewayRetries: boolean) =>
    drillSections(plan, modelOf(plan), {
      names: ['node-1'],
      skipped: [],
      minutes: 3,
      risks: [],
      urls: [],
      components: [],
      gatewayRetries,
    })
      .at(-1)
      ?.lines.flatMap(({ below }) => below);
  expect(lines(true)?.at(-1)).toEqual({ text: 'applications.retried', values: { seconds: 2 } });
  expect(lines(false)?.at(-1)).toEqual({ text: 'applications.hanging', values: { seconds: 39 } });
});
