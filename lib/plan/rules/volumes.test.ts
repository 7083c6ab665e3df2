import { describe, expect, test } from 'vitest';
import { planFixes } from '../fixes/fix';
import { applicationClassOf } from '../rainbond/application-volumes';
import { rainbondClaims } from '../rainbond/rainbond-claims';
import { sampleFactsOf, samplePlan } from '../samples';
import type { Plan } from '../schema';
import { planHostsHeadroom } from './hosts';
import { testRule } from './testing';
import { planVolumes } from './volumes';

const template = 'rainbond-three-hosts';
const released = (plan: Plan) => {
  Object.assign(plan.rainbond, { applicationVolumes: undefined, sizeClaims: undefined });
  plan.kubernetes.pinImages = undefined;
};
const off = (section: 'rainbond' | 'kubernetes', problem: string) => ({
  severity: 'warn' as const,
  section,
  path: `${section}.${problem}`,
  values: { problem },
  fix: 'enable-storage-setting',
});
const taintedWithBuiltIn = (plan: Plan) => {
  plan.database = { kind: 'built-in' };
  for (const host of plan.hosts.slice(0, 1)) host.roles = ['control-plane', 'etcd'];
};
const misplaced = { severity: 'block', risk: true, section: 'database', values: { problem: 'database' } } as const;

describe('plan.storage.defaults', () => {
  testRule(planVolumes, {
    accepted: [
      { title: 'a new plan', template },
      { title: 'a new plan with the built-in MySQL and a tainted control plane', template, plan: taintedWithBuiltIn },
    ],
    rejected: [
      {
        title: 'a plan from before these settings',
        template,
        plan: released,
        findings: [
          off('rainbond', 'applicationVolumes'),
          off('rainbond', 'sizeClaims'),
          off('kubernetes', 'pinImages'),
        ],
      },
      {
        title: 'a Kubernetes without admission policies',
        template,
        plan: ({ kubernetes }) => Object.assign(kubernetes, { version: 'v1.31.14' }),
        findings: [{ severity: 'warn', values: { problem: 'version' } }],
      },
      {
        title: 'the built-in MySQL with a tainted control plane and no placement policy',
        template,
        plan: (plan) => {
          taintedWithBuiltIn(plan);
          Object.assign(plan.rainbond, { applicationVolumes: undefined });
        },
        findings: [off('rainbond', 'applicationVolumes'), { ...misplaced, fix: 'enable-storage-setting' }],
      },
      {
        title: 'the built-in MySQL with a tainted control plane and no admission policy support',
        template,
        plan: (plan) => {
          taintedWithBuiltIn(plan);
          plan.kubernetes.version = 'v1.31.14';
        },
        findings: [{ severity: 'warn', values: { problem: 'version' } }, misplaced],
      },
    ],
  });
});

test('applications use the plan’s StorageClass only if the setting is enabled', () => {
  expect([() => {}, released].map((change) => applicationClassOf(samplePlan(change, template)))).toEqual([
    'longhorn',
    'local-path',
  ]);
});

test.each([
  ['the minimum', 100, 95, () => {}, [21, 5, 2, 2, 4]],
  ['a disk that is half full', 400, 200, () => {}, [30, 8, 4, 3, 4]],
  ['a large disk: upstream’s sizes', 8000, 8000, () => {}, [200, 100, 100, 5, 20]],
  ['a released plan', 100, 95, released, [200, 100, 100, 5, 20]],
])('calculates PVC sizes for %s', (_title, size, free, change, sizes) => {
  const plan = samplePlan(change, template);
  const disk = {
    mount: '/',
    device: '/dev/sda',
    type: 'ext4',
    sizeBytes: size * 2 ** 30,
    availableBytes: free * 2 ** 30,
  };
  const facts = sampleFactsOf(plan, (each) => Object.assign(each, { filesystems: [disk] }));
  expect(rainbondClaims(plan, facts).map(({ gib }) => gib)).toEqual(sizes);
});

describe('enable-storage-setting', () => {
  test('enables only the given setting, and doesn’t apply twice', () => {
    const apply = (plan: Plan) => planFixes.get('enable-storage-setting')?.apply(plan, { setting: 'sizeClaims' });
    expect(apply(samplePlan(released, template))?.rainbond).toMatchObject({
      sizeClaims: true,
      applicationVolumes: undefined,
    });
    expect(apply(samplePlan(() => {}, template))).toBeNull();
  });
});

describe('plan.hosts.headroom', () => {
  const sized = (cpus: number, gib: number) => (plan: Plan) =>
    sampleFactsOf(plan, (facts) => Object.assign(facts, { cpus, memoryBytes: gib * 2 ** 30 }));
  const said = (cpus: number, gib: number) => {
    const plan = samplePlan(() => {}, template);
    return planHostsHeadroom
      .check({ plan, facts: sized(cpus, gib)(plan), bundle: null })
      .map(({ severity, values }) => `${severity} ${values.problem}`);
  };
  test('warns about missing failover capacity only below the minimum host size', () => {
    expect([said(4, 7.3), said(4, 5.5), said(2, 8)]).toEqual([[], ['warn lost'], ['warn surge']]);
  });
});
