import { describe, expect, test } from 'vitest';
import { testFix } from '@/lib/plan/fixes/testing';
import { testRule } from '@/lib/plan/rules/testing';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { type Plan, rainbondSchema, storageSchema } from '@/lib/plan/schema';
import { planRainbondHa, planRainbondLogin, setEnableHa } from './rules';

describe('set-enable-ha', () => {
  testFix(setEnableHa, [
    {
      title: 'three hosts with all HA prerequisites',
      plan: (plan) =>
        withRainbond(plan, '5.17', ({ rainbond }) => {
          if (rainbond.kind === '5.17') rainbond.enableHA = false;
        }),
      rule: 'plan.rainbond.ha',
      says: 'Set enableHA',
      gives: ({ rainbond }) => rainbond.kind === '5.17' && rainbond.enableHA,
      expected: true,
      stale: (plan) => {
        plan.rainbond = rainbondSchema.parse({ kind: '6.x' });
      },
    },
  ]);
});

describe('plan.rainbond.ha', () => {
  const enabled = (enableHA: boolean, change: (plan: Plan) => void = () => {}) => ({
    plan: (plan: Plan) =>
      withRainbond(plan, '5.17', (each) => {
        Object.assign(each.rainbond, { enableHA });
        change(each);
      }),
  });

  testRule(planRainbondHa, {
    accepted: [
      { title: 'all prerequisites are met', ...enabled(true) },
      { title: 'Rainbond 6.x, which has no such switch', plan: withRainbond },
      { title: 'off on one host', template: 'one-host', ...enabled(false) },
    ],
    rejected: [
      {
        title: 'off on three hosts',
        ...enabled(false),
        findings: [
          { severity: 'warn', path: 'rainbond.enableHA', values: { problem: 'off', hosts: 3 }, fix: 'set-enable-ha' },
        ],
      },
      {
        title: 'disabled where enabling it would block the install',
        ...enabled(false, (plan) => {
          plan.database = { kind: 'built-in' };
        }),
        findings: [{ severity: 'warn', path: 'rainbond.enableHA', values: { problem: 'off', hosts: 3 } }],
      },
      {
        title: 'enabled with built-in services and no shared storage',
        ...enabled(true, (plan) => {
          plan.database = { kind: 'built-in' };
          plan.etcd = { kind: 'built-in' };
          plan.storage = storageSchema.parse({ kind: 'storage-class', name: 'block', shared: false });
        }),
        findings: [
          { severity: 'block', section: 'database', path: 'database.kind', values: { problem: 'database', hosts: 3 } },
          {
            severity: 'block',
            section: 'etcd',
            path: 'etcd.kind',
            values: { problem: 'etcd', hosts: 3 },
            fix: 'share-kubernetes-etcd',
          },
          { severity: 'block', section: 'storage', path: 'storage.kind', values: { problem: 'storage', hosts: 3 } },
        ],
      },
    ],
  });
});

describe('plan.rainbond.login', () => {
  const anonymous =
    (kind: '5.17' | '6.x', values = '') =>
    (plan: Plan) =>
      withRainbond(plan, kind, ({ registry, rainbond }) => {
        Object.assign(registry, { user: '', credential: '' });
        Object.assign(rainbond, { values });
      });

  test('only warns if Rainbond was installed without a login', () => {
    const plan = samplePlan(anonymous('5.17'));
    const check = (installed: Plan) => planRainbondLogin.check({ plan, installed, facts: {}, bundle: null });
    expect(check(plan)).toMatchObject([{ severity: 'warn' }]);
    expect(check(samplePlan())).toMatchObject([{ severity: 'block' }]);
    expect(check(samplePlan((each) => withRainbond(each, '5.17')))).toMatchObject([{ severity: 'block' }]);
  });

  testRule(planRainbondLogin, {
    accepted: [
      { title: 'a registry with a login', plan: (plan) => withRainbond(plan, '5.17') },
      {
        title: 'a login in the chart values',
        plan: anonymous('5.17', 'Cluster: {imageHub: {username: a, password: b}}'),
      },
      { title: 'Rainbond 6.x without a login', plan: anonymous('6.x') },
    ],
    rejected: [
      {
        title: 'Rainbond 5.17 without a login',
        plan: anonymous('5.17'),
        findings: [{ severity: 'block', path: 'registry.credential', values: {} }],
      },
    ],
  });
});
