import { describe } from 'vitest';
import { testFix } from '@/lib/plan/fixes/testing';
import { testRule } from '@/lib/plan/rules/testing';
import { withRainbond } from '@/lib/plan/samples';
import { hostSchema, type Plan, rainbondSchema } from '@/lib/plan/schema';
import { planRainbondClaims, planRainbondReplicas, planRainbondVolumes, setReplicas, setSharedVolumes } from './rules';

describe('set-shared-volumes', () => {
  testFix(setSharedVolumes, [
    {
      title: 'a StorageClass that Rainbond doesn’t use',
      plan: (plan) =>
        withRainbond(plan, '6.x', ({ rainbond }) => {
          if (rainbond.kind === '6.x') rainbond.sharedVolumes = false;
        }),
      rule: 'plan.rainbond.volumes',
      says: 'Put Rainbond’s volumes on the StorageClass',
      gives: ({ rainbond }) => rainbond.kind === '6.x' && rainbond.sharedVolumes,
      expected: true,
      stale: (plan) => {
        plan.rainbond = rainbondSchema.parse({ kind: '5.17' });
      },
    },
    {
      title: 'a missing StorageClass',
      plan: (plan) =>
        withRainbond(plan, '6.x', (each) => {
          each.storage = { kind: 'built-in' };
        }),
      rule: 'plan.rainbond.volumes',
      says: 'Keep Rainbond’s volumes on local paths',
      gives: ({ rainbond }) => rainbond.kind === '6.x' && rainbond.sharedVolumes,
      expected: false,
    },
  ]);
});

describe('set-replicas', () => {
  const replicas = (count: number) => (plan: Parameters<typeof withRainbond>[0]) =>
    withRainbond(plan, '6.x', ({ rainbond }) => {
      if (rainbond.kind === '6.x') rainbond.replicas = count;
    });

  testFix(setReplicas, [
    {
      title: 'a single region API replica',
      plan: replicas(1),
      rule: 'plan.rainbond.replicas',
      says: 'Use 2 replicas',
      gives: ({ rainbond }) => rainbond.kind === '6.x' && rainbond.replicas,
      expected: 2,
      stale: (plan) => {
        plan.rainbond = { kind: 'none' };
      },
    },
    {
      title: 'more replicas than gateways',
      plan: replicas(5),
      rule: 'plan.rainbond.replicas',
      says: 'Use 3 replicas',
      gives: ({ rainbond }) => rainbond.kind === '6.x' && rainbond.replicas,
      expected: 3,
    },
  ]);
});

describe('plan.rainbond.volumes', () => {
  const volumes = (sharedVolumes: boolean, change: (plan: Plan) => void = () => {}) => ({
    plan: (plan: Plan) =>
      withRainbond(plan, '6.x', (each) => {
        Object.assign(each.rainbond, { sharedVolumes });
        change(each);
      }),
  });
  const builtIn = (plan: Plan) => {
    plan.storage = { kind: 'built-in' };
  };

  testRule(planRainbondVolumes, {
    accepted: [
      { title: 'volumes in the plan’s StorageClass', ...volumes(true) },
      { title: 'local-path volumes without a StorageClass', ...volumes(false, builtIn) },
      { title: 'Rainbond 5.17', plan: (plan) => withRainbond(plan, '5.17') },
    ],
    rejected: [
      {
        title: 'shared volumes without a StorageClass',
        ...volumes(true, builtIn),
        findings: [
          {
            severity: 'block',
            path: 'rainbond.sharedVolumes',
            values: { problem: 'noClass', name: '' },
            fix: 'set-shared-volumes',
          },
        ],
      },
      {
        title: 'local-path volumes although a StorageClass exists',
        ...volumes(false),
        findings: [
          {
            severity: 'warn',
            path: 'rainbond.sharedVolumes',
            values: { problem: 'local', name: 'nfs-client' },
            fix: 'set-shared-volumes',
          },
        ],
      },
      {
        title: 'local-path volumes with a ReadWriteOnce StorageClass, which replicas could not share',
        ...volumes(false, (plan) => {
          plan.storage = { kind: 'storage-class', name: 'longhorn', shared: false, declared: '' };
        }),
        findings: [
          { severity: 'warn', path: 'rainbond.sharedVolumes', values: { problem: 'local', name: 'longhorn' } },
        ],
      },
    ],
  });
});

describe('plan.rainbond.replicas', () => {
  type Change = (plan: Plan) => void;

  const replicas = (count: number, kind: '5.17' | '6.x' = '6.x', gateways = 3, change: Change = () => undefined) => ({
    plan: (plan: Plan) =>
      withRainbond(plan, kind, (each) => {
        Object.assign(each.rainbond, { replicas: count });
        for (let number = each.hosts.length; number < gateways; number++) {
          each.hosts.push(hostSchema.parse({ name: `gateway-${number}`, address: '', roles: ['gateway'] }));
        }
        change(each);
      }),
  });
  const found = (severity: 'block' | 'warn', problem: string, count: number, needed: number, gateways = 3) => ({
    severity,
    path: 'rainbond.replicas',
    values: { problem, found: count, gateways, needed },
    fix: 'set-replicas',
  });

  testRule(planRainbondReplicas, {
    accepted: [
      { title: 'one replica per gateway', ...replicas(3) },
      { title: 'two replicas with three gateways, which each run a gateway pod regardless', ...replicas(2) },
      { title: 'Rainbond 5.17, which has no replica setting', ...replicas(1, '5.17') },
      {
        title: 'two replicas on ReadWriteOnce volumes, where the registry always has one',
        ...replicas(2, '6.x', 3, (plan) => {
          plan.storage = { kind: 'storage-class', name: 'longhorn', shared: false, declared: '' };
          plan.registry = { kind: 'built-in' };
        }),
      },
    ],
    rejected: [
      { title: 'one replica for three gateways', ...replicas(1), findings: [found('warn', 'fewer', 1, 2)] },
      { title: 'four replicas for three gateways', ...replicas(4), findings: [found('block', 'more', 4, 3)] },
    ],
  });
});

describe('plan.rainbond.claims', () => {
  const onClass = (change: (plan: Plan) => void = () => undefined) => ({
    plan: (plan: Plan) =>
      withRainbond(plan, '6.x', (each) => {
        each.storage = { kind: 'storage-class', name: 'longhorn', shared: true, declared: '' };
        change(each);
      }),
  });

  testRule(planRainbondClaims, {
    accepted: [
      { title: 'NFS, which reserves nothing', plan: withRainbond },
      {
        title: 'volumes on local paths',
        ...onClass(({ rainbond }) => void Object.assign(rainbond, { sharedVolumes: false })),
      },
    ],
    rejected: [
      {
        title: 'all Rainbond volumes in the StorageClass',
        ...onClass((plan) => {
          plan.registry = { kind: 'built-in' };
          plan.database = { kind: 'built-in' };
        }),
        findings: [
          {
            severity: 'info',
            path: 'storage.kind',
            values: {
              total: 430,
              claims: 'rbd-hub 200, minio 100, rbd-monitor 100, rbd-app-ui 5, rbd-db 5, rbd-chaos 20',
              variable: 'HUB_DATA_STORAGE_REQUEST',
            },
          },
        ],
      },
      {
        title: 'sizes from custom chart values',
        ...onClass(({ rainbond }) => {
          const values =
            'operator: {env: [{name: MINIO_DATA_STORAGE_REQUEST, value: "20"}, {name: OTHER, value: "1"}]}';
          Object.assign(rainbond, { values });
        }),
        findings: [
          {
            severity: 'info',
            path: 'storage.kind',
            values: {
              total: 145,
              claims: 'minio 20, rbd-monitor 100, rbd-app-ui 5, rbd-chaos 20',
              variable: 'MINIO_DATA_STORAGE_REQUEST',
            },
          },
        ],
      },
      {
        title: 'an external registry and database',
        ...onClass(),
        findings: [
          {
            severity: 'info',
            path: 'storage.kind',
            values: {
              total: 225,
              claims: 'minio 100, rbd-monitor 100, rbd-app-ui 5, rbd-chaos 20',
              variable: 'MINIO_DATA_STORAGE_REQUEST',
            },
          },
        ],
      },
    ],
  });
});
