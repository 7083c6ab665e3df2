import { describe, expect, test } from 'vitest';
import type { HostFacts } from '@/lib/plan/facts';
import { planFixes } from '@/lib/plan/fixes/fix';
import { testFix } from '@/lib/plan/fixes/testing';
import { testRule } from '@/lib/plan/rules/testing';
import { sampleFactsOf, samplePlan, withRainbond } from '@/lib/plan/samples';
import { databaseSchema, type Plan, registrySchema, storageSchema } from '@/lib/plan/schema';
import {
  planStorageCapacity,
  planStorageLonghorn,
  planStorageRoom,
  planStorageSupport,
  setLonghornReplicas,
} from './rules';

const copies = (replicas: number) => (plan: Plan) => {
  plan.storage = storageSchema.parse({ kind: 'longhorn', replicas });
};

describe('set-longhorn-replicas', () => {
  const copiesOf = ({ storage }: Plan) => storage.kind === 'longhorn' && storage.replicas;
  testFix(setLonghornReplicas, [
    {
      title: 'a single replica has no redundancy',
      plan: copies(1),
      rule: 'plan.storage.longhorn',
      says: 'Use 3 replicas',
      gives: copiesOf,
      expected: 3,
      stale: (plan) => {
        plan.storage = { kind: 'none' };
      },
    },
    {
      title: 'limits replicas to the number of hosts',
      template: 'one-host',
      plan: copies(3),
      rule: 'plan.storage.longhorn',
      says: 'Use 1 replica',
      gives: copiesOf,
      expected: 1,
    },
  ]);
});

describe('plan.storage.longhorn', () => {
  testRule(planStorageLonghorn, {
    accepted: [
      { title: 'three replicas on three hosts', plan: copies(3) },
      { title: 'one replica on a single host', template: 'one-host', plan: copies(1) },
      { title: 'other storage' },
    ],
    rejected: [
      {
        title: 'more replicas than hosts',
        plan: copies(4),
        findings: [
          {
            severity: 'warn',
            path: 'storage.replicas',
            values: { problem: 'hosts', found: 4, hosts: 3, needed: 3 },
            fix: 'set-longhorn-replicas',
          },
        ],
      },
      {
        title: 'one replica',
        plan: copies(1),
        findings: [
          {
            severity: 'warn',
            path: 'storage.replicas',
            values: { problem: 'one', found: 1, hosts: 3, needed: 3 },
            fix: 'set-longhorn-replicas',
          },
        ],
      },
      {
        title: 'an existing cluster',
        plan: (plan) => {
          copies(3)(plan);
          plan.kubernetes.distribution = 'existing';
        },
        findings: [
          {
            severity: 'block',
            path: 'storage.kind',
            values: { problem: 'existing', found: 3, hosts: 3, needed: 3 },
          },
        ],
      },
    ],
  });
});

describe('plan.storage.room', () => {
  /** Each host has replicas of 430 GiB of claims: 430 / (70% × 10) ≈ 62 GiB. */
  const rainbond = (plan: Plan) =>
    withRainbond(plan, '6.x', (each) => {
      copies(3)(each);
      each.registry = registrySchema.parse({ kind: 'built-in' });
      each.database = databaseSchema.parse({ kind: 'built-in' });
    });
  /** Size and free space of the second host's disk, in GiB. */
  const disk = (size: number, free: number, mount = '/') => ({
    facts: (plan: Plan) =>
      sampleFactsOf(plan, ({ filesystems }, host) => {
        if (host !== 'node-2') return;
        const sizes = { sizeBytes: size * 2 ** 30, availableBytes: free * 2 ** 30 };
        filesystems.push({ mount: '/var', device: '/dev/sdb1', type: 'ext4', ...sizes });
        if (mount !== '/')
          filesystems.push({ mount, device: '/dev/sdc1', type: 'ext4', sizeBytes: 2 ** 40, availableBytes: 2 ** 40 });
      }),
  });
  const found = (problem: string, gib: string, needed: number) => ({
    severity: 'block' as const,
    risk: true as const,
    path: 'storage.kind',
    hosts: ['node-2'],
    values: { problem, host: 'node-2', mount: '/var', found: gib, needed },
  });
  testRule(planStorageRoom, {
    accepted: [
      { title: 'hosts without facts', plan: rainbond },
      { title: 'enough disk space', plan: rainbond, ...disk(62, 40) },
      { title: 'a dedicated disk', plan: rainbond, ...disk(20, 1, '/var/lib/longhorn') },
      { title: 'a small disk without Rainbond', plan: copies(3), ...disk(20, 10) },
      { title: 'other storage', ...disk(20, 1) },
    ],
    rejected: [
      {
        title: 'too small for Rainbond’s claims',
        plan: rainbond,
        ...disk(61, 50),
        findings: [found('size', '61.0', 62)],
      },
      { title: 'too full for a new volume', plan: rainbond, ...disk(100, 10), findings: [found('free', '10.0', 10)] },
    ],
  });
});

const template = 'rainbond-three-hosts';
const onFirst = (change: (facts: HostFacts) => void) => (plan: Plan) => {
  const all = sampleFactsOf(plan);
  if (all['node-1']) change(all['node-1']);
  return all;
};
const ubuntu = (kernel: string) =>
  onFirst((facts) => Object.assign(facts, { kernel, os: { ...facts.os, id: 'ubuntu' } }));
const risk = (problem: string, found: string) => [
  { severity: 'block' as const, risk: true as const, hosts: ['node-1'], values: { problem, host: 'node-1', found } },
];
const released = (plan: Plan) => {
  plan.storage = storageSchema.parse({ kind: 'longhorn' });
  Object.assign(plan.rainbond, { sizeClaims: undefined });
};

describe('plan.storage.capacity', () => {
  const root = (size: number, free: number) =>
    onFirst(({ filesystems }) => {
      for (const each of filesystems)
        Object.assign(each, { sizeBytes: size * 2 ** 30, availableBytes: free * 2 ** 30 });
    });
  const warning = (hosts: string[], values: object) => [
    { severity: 'warn' as const, hosts, path: 'storage.kind', values: { estimated: 'yes', volumeGib: 10, ...values } },
  ];
  testRule(planStorageCapacity, {
    accepted: [
      { title: 'a 100 GB disk', template, facts: root(88, 76) },
      { title: 'a small disk without Rainbond', plan: copies(3), facts: root(40, 30) },
    ],
    rejected: [
      {
        title: 'Ubuntu’s default layout of a 100 GiB disk',
        template,
        facts: root(47.9, 38.6),
        findings: warning(['node-1'], { problem: 'disk', mount: '/', found: 47, needed: 100, volumes: 4, dataGib: 9 }),
      },
      {
        title: 'the minimum disk without over-provisioning',
        template,
        plan: ({ storage }) => Object.assign(storage, { overProvisioningPercent: 100 }),
        facts: root(100, 80),
        findings: warning([], { problem: 'settings', volumes: 0, dataGib: 35 }),
      },
    ],
  });

  test('after the install, warns only about an added host', () => {
    const plan = samplePlan(() => {}, template);
    const check = (hosts: Plan['hosts']) =>
      planStorageCapacity.check({ plan, facts: root(48, 38)(plan), bundle: null, installed: { ...plan, hosts } });
    expect(check(plan.hosts)).toEqual([]);
    expect(check(plan.hosts.slice(1))).toMatchObject([{ hosts: ['node-1'], values: { estimated: 'no' } }]);
  });
});

describe('plan.storage.support', () => {
  testRule(planStorageSupport, {
    accepted: [
      {
        title: 'a kernel version that only shares a prefix with a broken one',
        template,
        facts: ubuntu('6.5.0-210-generic'),
      },
    ],
    rejected: [
      {
        title: 'a broken kernel',
        template,
        facts: ubuntu('5.15.0-94-generic'),
        findings: risk('kernel', '5.15.0-94-generic'),
      },
      {
        title: 'Btrfs',
        template,
        facts: onFirst(({ filesystems }) => {
          for (const each of filesystems) each.type = 'btrfs';
        }),
        findings: risk('filesystem', 'btrfs'),
      },
      {
        title: 'a plan without production settings',
        template,
        plan: released,
        findings: [
          {
            severity: 'warn',
            values: { problem: 'settings', host: '', found: '' },
            fix: 'longhorn-production-settings',
          },
        ],
      },
    ],
  });
});

describe('longhorn-production-settings', () => {
  test('preserves the over-provisioning required by the upstream claim sizes', () => {
    const fixed = planFixes.get('longhorn-production-settings')?.apply(samplePlan(released, template), {});
    expect(fixed?.storage).toMatchObject({ productionSettings: true, overProvisioningPercent: 1000 });
  });
});
