import { expect, test } from 'vitest';
import { accept } from '@/lib/plan/accepting';
import { blocking } from '@/lib/plan/findings';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import { planSha256 } from '@/lib/preflight/plan-sha256';
import type { Result } from '@/lib/preflight/result';
import { sampleReport } from '@/lib/preflight/testing';
import { planFindings } from './plan-findings';

const plan = samplePlan(({ hosts }) => {
  for (const { ssh } of hosts) ssh.credential = '';
});
const withCard = (address: string) => ({
  plan,
  bundle: null,
  facts: sampleFactsOf(plan, ({ addresses }, host) => {
    if (host === 'node-1') addresses.push({ interface: 'eth1', address, prefix: 24, family: 'inet' });
  }),
});
const reportOf = (...results: Result[]) => sampleReport([], [], { results, planSha256: planSha256(plan) });
const passed = (check: string, values = {}): Result => ({
  check,
  host: 'node-1',
  state: 'passed',
  values,
  at: 1,
  tookMs: 1,
});
const blocks = (...input: Parameters<typeof planFindings>) => blocking(planFindings(...input)).map(({ id }) => id);
const overlapping = withCard('10.244.3.1');

test('a second network in the pod or Service range blocks, and a missing credential doesn’t', () => {
  expect(blocks(overlapping, reportOf())).toEqual(['plan.cidr.used']);
  expect(blocks(withCard('10.96.0.5'), reportOf())).toEqual(['plan.cidr.used']);
  expect(blocks(withCard('192.0.2.11'), reportOf())).toEqual([]);
});

test('an overlap doesn’t block once it is accepted, or the cluster runs', () => {
  const record = { reason: 'unused', by: 'ada', at: '2026-01-01T00:00:00Z' };
  const accepted = planFindings(overlapping, reportOf()).reduce((before, each) => accept(before, each, record), plan);
  expect(blocks({ ...overlapping, plan: accepted }, reportOf())).toEqual([]);
  expect(blocks(overlapping, reportOf(passed('port.local.free', { own: 8 })))).toEqual([]);
});

test('a selection of checks or hosts limits the findings', () => {
  expect(blocks(overlapping, reportOf(), { checks: ['swap.off'] })).toEqual([]);
  expect(blocks(overlapping, reportOf(), { hosts: ['node-2'] })).toEqual([]);
  expect(blocks(overlapping, reportOf(), { hosts: ['node-1'] })).toEqual(['plan.cidr.used']);
});

test('a check’s result replaces the rule on the same subject', () => {
  const about = withCard('192.0.2.11');
  Object.assign(about.facts['node-1'] ?? {}, { defaultRoute: null });
  expect(blocks(about, reportOf())).toEqual(['plan.host.route']);
  expect(blocks(about, reportOf(passed('route.default')))).toEqual([]);
});
