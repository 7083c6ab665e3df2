import { describe } from 'vitest';
import { testFix } from '@/lib/plan/fixes/testing';
import { testRule } from '@/lib/plan/rules/testing';
import { sampleBundle, withRainbond } from '@/lib/plan/samples';
import { type Plan, rainbondSchema, storageSchema } from '@/lib/plan/schema';
import {
  planRainbondConsole,
  planRainbondDns,
  planRainbondDomain,
  planRainbondSingleReplicas,
  planRainbondVersion,
  setDomain,
  setRainbondRelease,
  setSingleConsoleReplica,
} from './rainbond';

describe('set-rainbond-release', () => {
  testFix(setRainbondRelease, [
    {
      title: 'a release without a published chart',
      plan: (plan) => withRainbond(plan, '6.x', ({ rainbond }) => void Object.assign(rainbond, { version: '6.9.8' })),
      rule: 'plan.rainbond.version',
      says: 'Install 6.9.8 with chart 6.9.3',
      gives: ({ rainbond }) => rainbond.kind === '6.x' && [rainbond.version, rainbond.installVersion],
      expected: ['6.9.3', 'v6.9.8-release'],
      stale: (plan) => {
        plan.rainbond = { kind: 'none' };
      },
    },
  ]);
});

describe('single-console', () => {
  testFix(setSingleConsoleReplica, [
    {
      title: 'multiple console replicas with the built-in MySQL',
      plan: (plan) =>
        withRainbond(plan, '6.x', (each) => {
          each.database = { kind: 'built-in' };
        }),
      rule: 'plan.rainbond.console',
      says: 'Use one console replica',
      gives: ({ rainbond }) => rainbond.kind === '6.x' && rainbond.consoleReplicas,
      expected: 1,
      stale: (plan) => {
        plan.rainbond = { kind: 'none' };
      },
    },
  ]);
});

describe('set-domain', () => {
  testFix(setDomain, [
    {
      title: 'lowercases the domain and removes the trailing dot',
      plan: (plan) =>
        withRainbond(plan, '6.x', ({ rainbond }) => {
          Object.assign(rainbond, { domainSuffix: 'Apps.Corp.Example.' });
        }),
      rule: 'plan.rainbond.domain',
      says: 'Use apps.corp.example',
      gives: ({ rainbond }) => rainbond.kind !== 'none' && rainbond.domainSuffix,
      expected: 'apps.corp.example',
      stale: (plan) => {
        plan.rainbond = { kind: 'none' };
      },
    },
  ]);
});

describe('plan.rainbond.version', () => {
  const release = (kind: '5.17' | '6.x', version: string) => ({
    plan: (plan: Plan) => {
      plan.rainbond = rainbondSchema.parse({ kind, version });
    },
  });
  const bundleWithChart = (version: string) => {
    const index = sampleBundle();
    index.files.push({ path: `charts/rainbond-${version}.tgz`, sizeBytes: 1, sha256: '0' });
    return index;
  };
  const found = (version: string, line: string, needed: string) => ({
    severity: 'block' as const,
    path: 'rainbond.version',
    values: { problem: 'format', found: version, line, needed },
  });

  testRule(planRainbondVersion, {
    accepted: [
      { title: 'no Rainbond' },
      { title: 'a release of 5.17', ...release('5.17', '5.17.3') },
      { title: 'a release of 6.x', ...release('6.x', '6.9.3') },
      { title: 'an unknown release', ...release('6.x', '6.10.0') },
      {
        title: 'a release without a published chart, which the bundle has',
        ...release('6.x', '6.9.8'),
        bundle: { folder: '/srv/bundle', index: bundleWithChart('6.9.8'), problems: [] },
      },
    ],
    rejected: [
      {
        title: 'a release from the other series',
        ...release('5.17', '6.9.3'),
        findings: [found('6.9.3', '5.17', '5.17.3')],
      },
      { title: 'a series without a patch version', ...release('6.x', '6.9'), findings: [found('6.9', '6.x', '6.9.3')] },
      {
        title: 'a release without a published chart',
        ...release('6.x', '6.9.8'),
        findings: [
          {
            severity: 'warn',
            path: 'rainbond.version',
            values: { problem: 'noChart', found: '6.9.8', line: '6.x', needed: '6.9.3' },
            fix: 'set-rainbond-release',
          },
        ],
      },
      { title: 'a leading v', ...release('6.x', 'v6.9.3'), findings: [found('v6.9.3', '6.x', '6.9.3')] },
    ],
  });
});

describe('plan.rainbond.console', () => {
  const replicas = (
    consoleReplicas: number,
    change: (plan: Plan) => void = () => {},
    kind: '5.17' | '6.x' = '6.x',
  ) => ({
    plan: (plan: Plan) =>
      withRainbond(plan, kind, (each) => {
        Object.assign(each.rainbond, { consoleReplicas });
        change(each);
      }),
  });
  const builtIn = (plan: Plan) => {
    plan.database = { kind: 'built-in' };
    plan.storage = { kind: 'built-in' };
  };
  const found = (problem: string, fix: string, severity: 'block' | 'warn' = 'warn') => ({
    severity,
    path: 'rainbond.consoleReplicas',
    values: { problem, found: 2 },
    fix,
  });

  testRule(planRainbondConsole, {
    accepted: [
      { title: 'two replicas with shared storage and an external database', ...replicas(2) },
      { title: 'one replica with any storage and database', ...replicas(1, builtIn) },
      {
        title: 'no console in the cluster',
        ...replicas(2, (plan) => {
          builtIn(plan);
          Object.assign(plan.rainbond, { console: false });
        }),
      },
    ],
    rejected: [
      {
        title: 'two replicas with one disk and one MySQL pod',
        ...replicas(2, builtIn),
        findings: [found('database', 'single-console'), found('storage', 'single-console')],
      },
      {
        title: 'two replicas on a ReadWriteOnce volume',
        ...replicas(2, (plan) => {
          plan.storage = storageSchema.parse({ kind: 'storage-class', name: 'block', shared: false });
        }),
        findings: [found('attached', 'single-console', 'block')],
      },
      {
        title: 'two replicas on a ReadWriteOnce volume when one host runs all pods',
        ...replicas(2, (plan) => {
          plan.storage = storageSchema.parse({ kind: 'storage-class', name: 'block', shared: false });
          plan.hosts = plan.hosts.slice(0, 1);
        }),
        findings: [found('oneNode', 'single-console')],
      },
      {
        title: 'two replicas with shared storage that Rainbond doesn’t use',
        ...replicas(2, ({ rainbond }) => {
          Object.assign(rainbond, { sharedVolumes: false });
        }),
        findings: [found('volumes', 'set-shared-volumes')],
      },
      {
        title: 'two 5.17 replicas with the built-in database',
        ...replicas(
          2,
          (plan) => {
            plan.database = { kind: 'built-in' };
          },
          '5.17',
        ),
        findings: [found('sessions', 'single-console'), found('database', 'single-console')],
      },
      {
        title: 'two 5.17 replicas with shared storage and an external database',
        ...replicas(2, undefined, '5.17'),
        findings: [found('sessions', 'single-console')],
      },
    ],
  });
});

describe('plan.rainbond.domain', () => {
  const domain = (domainSuffix: string, change: (plan: Plan) => void = () => {}) => ({
    plan: (plan: Plan) =>
      withRainbond(plan, '6.x', (each) => {
        Object.assign(each.rainbond, { domainSuffix });
        change(each);
      }),
  });
  const found = (severity: 'block' | 'warn', problem: string, text: string) => ({
    severity,
    path: 'rainbond.domainSuffix',
    values: { problem, found: text },
  });

  testRule(planRainbondDomain, {
    accepted: [
      { title: 'a custom domain', ...domain('apps.corp.example') },
      {
        title: 'no domain with Internet access',
        ...domain('', (plan) => {
          plan.artifacts = { kind: 'online', mirror: '' };
        }),
      },
      { title: 'no Rainbond' },
    ],
    rejected: [
      { title: 'no domain without Internet access', ...domain(''), findings: [found('warn', 'offline', '')] },
      {
        title: 'a leading wildcard',
        ...domain('*.apps.corp.example'),
        findings: [found('block', 'star', '*.apps.corp.example')],
      },
      ...['APPS.corp.example', 'apps.corp.example.', 'Apps.Corp.Example.'].map((text) => ({
        title: `in another spelling: ${text}`,
        ...domain(text),
        findings: [
          {
            severity: 'block' as const,
            path: 'rainbond.domainSuffix',
            values: { problem: 'spelling', found: text, needed: 'apps.corp.example' },
            fix: 'set-domain',
          },
        ],
      })),
      { title: 'two dots at the end', ...domain('apps.corp..'), findings: [found('block', 'format', 'apps.corp..')] },
      { title: 'a single label in capitals', ...domain('APPS'), findings: [found('block', 'format', 'APPS')] },
      { title: 'a single label with a dot', ...domain('apps.'), findings: [found('block', 'format', 'apps.')] },
      {
        title: 'an uppercase domain with a wildcard',
        ...domain('*.APPS.corp.'),
        findings: [found('block', 'star', '*.APPS.corp.')],
      },
      { title: 'an address', ...domain('10.0.0.100'), findings: [found('block', 'format', '10.0.0.100')] },
      { title: 'a single label', ...domain('apps'), findings: [found('block', 'format', 'apps')] },
    ],
  });
});

describe('plan.rainbond.single', () => {
  /** Each component is a name with optional flags, such as `monitor pinned waits`. */
  const once = (minutes: number, ...components: string[]) =>
    components.map((each) => ({
      severity: 'info' as const,
      path: 'rainbond.kind',
      values: {
        component: each.split(' ')[0] ?? '',
        pinned: each.includes('pinned') ? 'yes' : 'no',
        // Fast failover doesn't apply to the built-in database.
        minutes: each.startsWith('db') ? 6 : minutes,
        waits: each.includes('waits') ? 'yes' : 'no',
      },
    }));
  const changed = (kind: '5.17' | '6.x', change: (plan: Plan) => void) => ({
    plan: (plan: Plan) => withRainbond(plan, kind, change),
  });

  testRule(planRainbondSingleReplicas, {
    accepted: [{ title: 'no Rainbond' }],
    rejected: [
      {
        title: '6.x on NFS, where the pod of a StatefulSet waits for its host',
        plan: withRainbond,
        findings: once(1, 'mq', 'api', 'monitor waits', 'minio waits'),
      },
      {
        title: '6.x on Longhorn, which deletes a failed host’s StatefulSet pods',
        ...changed('6.x', (plan) => {
          plan.storage = { kind: 'longhorn', replicas: 3, storageClass: 'longhorn' };
        }),
        findings: once(1, 'mq', 'api', 'monitor', 'minio'),
      },
      {
        title: '6.x with shared volumes enabled but no storage for them',
        ...changed('6.x', (plan) => {
          plan.storage = { kind: 'built-in' };
        }),
        findings: once(1, 'mq', 'api', 'monitor pinned waits', 'minio pinned waits'),
      },
      {
        title: '6.x with built-in services and one console: pods with volumes are pinned',
        ...changed('6.x', (plan) => {
          plan.storage = { kind: 'built-in' };
          plan.database = { kind: 'built-in' };
          Object.assign(plan.rainbond, { sharedVolumes: false, consoleReplicas: 1 });
        }),
        findings: once(
          1,
          'console pinned',
          'mq',
          'api',
          'monitor pinned waits',
          'minio pinned waits',
          'db pinned waits',
        ),
      },
      {
        title: '5.17 with enableHA',
        ...changed('5.17', () => {}),
        findings: once(6, 'console', 'operator', 'eventlog waits', 'monitor waits', 'resourceProxy'),
      },
      {
        title: '5.17 without enableHA',
        ...changed('5.17', ({ rainbond }) => {
          Object.assign(rainbond, { enableHA: false });
        }),
        findings: once(6, 'console', 'operator', 'eventlog waits', 'monitor waits', 'resourceProxy', 'mq'),
      },
    ],
  });
});

describe('plan.rainbond.dns', () => {
  const plan = ({ kubernetes }: Plan) => {
    kubernetes.clusterDomain = 'corp.example';
  };
  const template = 'rainbond-three-hosts';
  testRule(planRainbondDns, {
    accepted: [
      { title: 'the default domain', template },
      { title: 'another domain without Rainbond', plan },
    ],
    rejected: [
      {
        title: 'another domain',
        template,
        plan,
        findings: [{ severity: 'warn', path: 'kubernetes.clusterDomain', values: { found: 'corp.example' } }],
      },
    ],
  });
});
