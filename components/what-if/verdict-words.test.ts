import { expect, it } from 'vitest';
import { assess } from '@/lib/plan/availability/assess';
import { modelOf } from '@/lib/plan/availability/model';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { sampleFactsOf } from '@/lib/plan/samples';
import { buildPlan, outside } from '@/lib/plan/testing/build-plan';
import { strictTranslator } from '@/lib/plan/testing/texts';
import availability from '@/messages/en/availability.json';
import { failureFrom } from './failing';
import { cpusLeft, formatVerdictCounts, formatVerdictRecovery } from './verdict-words';

const t = strictTranslator('en', availability);
const plan = buildPlan(['all', 'all nfs', 'all'], { ...outside, storage: { kind: 'nfs-server' } });
const model = modelOf(plan);

function verdictOf(capability: CapabilityId, from = model, host = 'host:1') {
  const verdicts = assess(from, failureFrom(from, { mode: 'lost', parts: [host] }));
  const found = verdicts.find((verdict) => verdict.capability === capability);
  if (!found) throw new Error(capability);
  return found;
}

it('shows counts for the most affected component, or for the main component if none is affected', () => {
  expect(formatVerdictCounts(t, model, verdictOf('storage-io'))).toBe('0 of 1 NFS servers');
  expect(formatVerdictCounts(t, model, verdictOf('application-entry'))).toBe('2 of 3 gateways');
  expect(formatVerdictCounts(t, model, verdictOf('builds', model, 'host:2'))).toBe(
    '2 of 3 hosts can run the message queue',
  );
});

it('shows declared availability instead of a recovery time for external services', () => {
  expect(formatVerdictCounts(t, model, verdictOf('registry'))).toBe('depends on the registry, as declared');
  expect(formatVerdictRecovery(t, model, verdictOf('registry'))).toBe('as declared');
  expect(formatVerdictRecovery(t, model, verdictOf('builds', model, 'host:2'))).toBe('350–387 s');
  expect(formatVerdictRecovery(t, model, verdictOf('kubernetes-api'))).toBe('no outage');
  expect(formatVerdictRecovery(t, model, verdictOf('storage-data'))).toBe('no automatic recovery');
});

it('sums the remaining worker vCPUs once all host facts are known', () => {
  const known = modelOf(plan, sampleFactsOf(plan));
  expect(cpusLeft(known, verdictOf('scheduling', known))).toEqual({ left: 8, all: 12 });
  expect(cpusLeft(model, verdictOf('scheduling'))).toBeNull();
  expect(cpusLeft(known, verdictOf('builds', known))).toBeNull();
});
