import { describe, expect, test } from 'vitest';
import { testRule } from '@/lib/plan/rules/testing';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { planEntryBalancer, planEntryName } from './rules';

describe('plan.entry.balancer', () => {
  const at = (address: string) => (plan: Plan) => {
    plan.entry.api = { kind: 'load-balancer', address, port: 6443, declared: '' };
  };

  testRule(planEntryBalancer, {
    accepted: [
      { title: 'a machine outside the cluster', plan: at('10.0.0.9') },
      { title: 'no address yet', plan: at('') },
      { title: 'leaves virtual IPs to another rule' },
    ],
    rejected: [
      {
        title: 'a host of the plan',
        plan: at('10.0.0.12'),
        findings: [
          {
            severity: 'warn',
            hosts: ['node-2'],
            path: 'entry.api.address',
            values: { entry: 'api', found: '10.0.0.12', host: 'node-2' },
          },
        ],
      },
    ],
  });
});

describe('plan.entry.name', () => {
  const at =
    (address: string, domainSuffix = 'apps.example') =>
    (plan: Plan) => {
      withRainbond(plan, '6.x', ({ rainbond }) => Object.assign(rainbond, { domainSuffix }));
      plan.entry.application = { kind: 'load-balancer', address, declared: '' };
    };
  const nameOf = (length: number) => '.example'.padStart(length, 'a');
  const path = 'entry.application.address';

  test('only warns about a long name that an installed Rainbond already has', () => {
    const plan = samplePlan(at(nameOf(64)));
    const check = (installed: Plan) => planEntryName.check({ plan, installed, facts: {}, bundle: null });
    expect(check(plan)).toMatchObject([{ severity: 'warn' }]);
    expect(check(samplePlan(at('lb.example')))).toMatchObject([{ severity: 'block' }]);
  });

  testRule(planEntryName, {
    accepted: [
      { title: 'a name that fits in a label', plan: at(nameOf(63)) },
      { title: 'an IP address without a domain', plan: at('10.0.0.9', '') },
      { title: 'no address yet', plan: at('', '') },
    ],
    rejected: [
      {
        title: 'a longer name',
        plan: at(nameOf(64)),
        findings: [{ severity: 'block', path, values: { problem: 'long', found: nameOf(64) } }],
      },
      {
        title: 'a name without a domain',
        plan: at('lb.example', ''),
        findings: [{ severity: 'warn', path, values: { problem: 'domain', found: 'lb.example' } }],
      },
    ],
  });
});
