import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lineOf } from '@/lib/modules/of-plan';
import { chartOriginSchema } from '@/lib/modules/rainbond/common';
import { neededImages } from '@/lib/plan/images/needed-images';
import {
  planRainbondChart,
  planRainbondHelm,
  planRainbondImages,
  planRainbondNewer,
  planRainbondPlaintextPasswords,
  planRainbondRepository,
  planRainbondTrust,
  planRainbondValues,
} from '@/lib/plan/rules/rainbond-chart';
import { testRule } from '@/lib/plan/rules/testing';
import { sampleBundle, sampleFactsOf, samplePlan, withRainbond } from '@/lib/plan/samples';
import { type Plan, rainbondSchema } from '@/lib/plan/schema';

describe('plan.rainbond.repository', () => {
  const rainbond = (change: object) => ({
    plan: (plan: Plan) => withRainbond(plan, '6.x', (each) => void Object.assign(each.rainbond, change)),
  });
  const bundleWith = (...tags: string[]) => {
    const index = sampleBundle();
    index.images.push({ path: 'images/rainbond-6.9.3.tar.zst', tags });
    return { folder: '/srv/bundle', index, problems: [] };
  };
  const found = (
    severity: 'block' | 'warn',
    problem: string,
    change: { found?: string; needed?: string; version?: string },
  ) => ({
    severity,
    path: problem === 'tag' ? 'rainbond.installVersion' : 'rainbond.imageRepository',
    values: { problem, found: 'r.example/rainbond', needed: '', version: 'v6.9.3-release', ...change },
  });
  const own = { imageRepository: 'r.example/rainbond' };

  testRule(planRainbondRepository, {
    accepted: [
      { title: 'no Rainbond' },
      {
        title: 'bundled images',
        ...rainbond(own),
        bundle: bundleWith('r.example/rainbond/rainbond-operator:v6.9.3-release'),
      },
      { title: 'the plan’s own registry', ...rainbond({ imageRepository: 'registry.corp.example/rainbond' }) },
      { title: 'a bundle that was not read', ...rainbond(own), bundle: null },
    ],
    rejected: [
      {
        title: 'a repository with a tag',
        ...rainbond({ imageRepository: 'r.example/rainbond:v6' }),
        findings: [found('block', 'format', { found: 'r.example/rainbond:v6' })],
      },
      {
        title: 'an invalid tag',
        ...rainbond({ ...own, installVersion: 'v6 9' }),
        findings: [found('block', 'tag', { version: 'v6 9' })],
      },
      {
        title: 'bundled images under a different name',
        ...rainbond(own),
        bundle: bundleWith('docker.io/rainbond/rainbond-operator:v6.9.3-release'),
        findings: [found('warn', 'other', { needed: 'docker.io/rainbond/rainbond-operator:v6.9.3-release' })],
      },
      {
        title: 'another release in the bundle',
        ...rainbond({ ...own, installVersion: 'v6.9.8-release' }),
        bundle: bundleWith('r.example/rainbond/rainbond-operator:v6.9.3-release'),
        findings: [
          {
            ...found('warn', 'other', {
              needed: 'r.example/rainbond/rainbond-operator:v6.9.3-release',
              version: 'v6.9.8-release',
            }),
            fix: 'set-rainbond-release',
          },
        ],
      },
      {
        title: 'unbundled images from a registry other than the plan’s',
        ...rainbond(own),
        findings: [found('warn', 'absent', { needed: 'r.example/rainbond/rainbond-operator:v6.9.3-release' })],
      },
    ],
  });
});

describe('plan.rainbond.images', () => {
  const repository = 'r.example/rainbond';
  const builtIn = (plan: Plan) =>
    withRainbond(plan, '6.x', (each) => {
      Object.assign(each.rainbond, { imageRepository: repository });
      each.database = { kind: 'built-in' };
      each.registry = { kind: 'built-in' };
    });
  const all = neededImages(samplePlan(builtIn));
  const bundleWithout = (...missing: string[]) => {
    const index = sampleBundle();
    const tags = all.filter((image) => !missing.includes(image)).map((image) => `${repository}/${image}`);
    index.images.push({ path: 'images/rainbond-6.9.3.tar.zst', tags });
    return { folder: '/srv/bundle', index, problems: [] };
  };
  const found = (needed: string[], alpine: 'yes' | 'no') => [
    {
      severity: 'warn' as const,
      path: 'artifacts.folder',
      values: { count: needed.length, needed: needed.join(', '), repository, alpine },
    },
  ];

  testRule(planRainbondImages, {
    accepted: [
      { title: 'a bundle with all images', plan: builtIn, bundle: bundleWithout() },
      {
        title: 'leaves a bundle without Rainbond images to another rule',
        plan: builtIn,
        bundle: bundleWithout(...all),
      },
      {
        title: 'no MySQL or registry image when both services are external',
        plan: (plan) =>
          withRainbond(plan, '6.x', ({ rainbond }) => Object.assign(rainbond, { imageRepository: repository })),
        bundle: bundleWithout('rbd-db:8.0.19', 'registry:2.6.2'),
      },
      {
        title: 'a private registry that provides the remaining images',
        plan: (plan) => {
          builtIn(plan);
          plan.registry = { ...plan.registry, kind: 'external', address: 'r.example' } as Plan['registry'];
        },
        bundle: bundleWithout('alpine:3'),
      },
      { title: 'a bundle that was not read', plan: builtIn, bundle: null },
    ],
    rejected: [
      {
        title: 'a missing image that the chart doesn’t reference',
        plan: builtIn,
        bundle: bundleWithout('alpine:3'),
        findings: found(['alpine:3'], 'yes'),
      },
      {
        title: 'without the database and a component',
        plan: builtIn,
        bundle: bundleWithout('rbd-db:8.0.19', 'rbd-mq:v6.9.3-release'),
        findings: found(['rbd-mq:v6.9.3-release', 'rbd-db:8.0.19'], 'no'),
      },
    ],
  });

  test.each(['6.x', '5.17'] as const)('docs/en/install/images.md lists the required Rainbond images (%s)', (kind) => {
    const page = readFileSync('docs/en/install/images.md', 'utf8');
    const images = neededImages(
      samplePlan((plan) =>
        withRainbond(plan, kind, (each) => {
          each.database = { kind: 'built-in' };
          each.registry = { kind: 'built-in' };
          each.etcd = { kind: 'built-in' };
          each.storage = { kind: 'built-in' };
        }),
      ),
    );
    expect(images.length).toBeGreaterThan(10);
    for (const image of images) expect(page).toContain(`\`${image.replace(/v[\d.]+-release/, '<release>')}\``);
  });
});

describe('plan.rainbond.newer', () => {
  const chart = (version: string) => (plan: Plan) =>
    withRainbond(plan, '6.x', ({ rainbond }) => Object.assign(rainbond, { version }));
  testRule(planRainbondNewer, {
    accepted: ['6.9.3', '6.9.8', '6.1.0', '6.12'].map((version) => ({ title: version, plan: chart(version) })),
    rejected: ['6.9.10', '6.12.0'].map((found) => ({
      title: found,
      plan: chart(found),
      findings: [
        {
          severity: 'info',
          path: 'rainbond.version',
          values: { found, needed: lineOf('6.x').releases[0]?.release ?? '' },
        },
      ],
    })),
  });
});

describe('plan.rainbond.chart', () => {
  const from = (chart: object) => ({
    plan: (plan: Plan) =>
      withRainbond(
        plan,
        '6.x',
        (each) =>
          void Object.assign(each.rainbond, { chart: chartOriginSchema.parse({ kind: 'repository', ...chart }) }),
      ),
  });
  const values = (problem: string, found: string, more: object = {}) => ({
    problem,
    found,
    cause: '',
    number: 0,
    ...more,
  });
  const url = (problem: string, typed: string, shown = typed) => ({
    title: `${problem}: ${typed}`,
    ...from({ url: typed }),
    findings: [{ severity: 'block' as const, path: 'rainbond.chart.url', values: values(problem, shown) }],
  });
  const mirror = 'https://mirror.corp.example/charts';
  const plain = 'http://mirror.corp.example:8080/charts';

  testRule(planRainbondChart, {
    accepted: [
      { title: 'no Rainbond' },
      { title: 'the bundle', plan: (plan) => withRainbond(plan) },
      { title: 'the upstream repository', ...from({}) },
      { title: 'a mirror', ...from({ url: mirror }) },
      { title: 'a mirror at an address, with a port', ...from({ url: 'https://10.0.0.7:8443/helm/~stable/' }) },
      { title: 'a registry', ...from({ url: 'oci://registry.corp.example:5000/charts' }) },
      { title: 'a mirror that requires authentication', ...from({ url: mirror, user: 'robot', credential: 'mirror' }) },
    ],
    rejected: [
      url('scheme', 'mirror.corp.example/charts'),
      url('scheme', 'ftp://mirror.corp.example/charts'),
      url('format', 'https://'),
      url('format', 'https://mirror.corp.example/charts?token=1'),
      url('format', 'https://mirror.corp.example/two words'),
      url('format', 'oci://10.0.0/charts'),
      url('format', 'https://mirror.corp.example:99999/charts'),
      url('login', 'https://robot:secret@mirror.corp.example/charts', 'https://mirror.corp.example/charts'),
      {
        title: 'unencrypted HTTP',
        ...from({ url: plain }),
        findings: [{ severity: 'warn', path: 'rainbond.chart.url', values: values('plain', plain) }],
      },
      {
        title: 'http with a password and a CA',
        ...from({ url: plain, user: 'robot', credential: 'mirror', ca: pem('MAA=') }),
        findings: [
          { severity: 'warn', path: 'rainbond.chart.url', values: values('plainLogin', plain) },
          { severity: 'info', path: 'rainbond.chart.ca', values: values('caUnused', plain) },
        ],
      },
      {
        title: 'a credential without a user, and a key in place of the CA',
        ...from({
          url: mirror,
          credential: 'mirror',
          ca: '-----BEGIN PRIVATE KEY-----\nMAA=\n-----END PRIVATE KEY-----',
        }),
        findings: [
          { severity: 'block', path: 'rainbond.chart.user', values: values('user', mirror) },
          { severity: 'block', path: 'rainbond.chart.ca', values: values('ca', mirror, { cause: 'key', number: 1 }) },
        ],
      },
    ],
  });

  function pem(base64: string): string {
    return `-----BEGIN CERTIFICATE-----\n${base64}\n-----END CERTIFICATE-----`;
  }
});

describe('plan.rainbond.helm', () => {
  const facts = (helm?: string) => (plan: Plan) =>
    sampleFactsOf(plan, (each) => void (helm === undefined || Object.assign(each.tools, { helm })));
  const online = (plan: Plan) =>
    withRainbond(plan, '5.17', (each) => void Object.assign(each, { artifacts: { kind: 'online', mirror: '' } }));
  const index = sampleBundle();
  const bundle = {
    folder: '/srv/bundle',
    index: { ...index, files: index.files.filter(({ path }) => !path.startsWith('helm-')) },
    problems: [],
  };

  testRule(planRainbondHelm, {
    accepted: [
      { title: 'no Rainbond', facts: facts(''), bundle },
      { title: 'Helm in the bundle', plan: (plan) => withRainbond(plan), facts: facts('') },
      {
        title: 'Slipway downloads Helm for a new cluster',
        plan: (plan) =>
          withRainbond(plan, '6.x', (each) => void Object.assign(each, { artifacts: { kind: 'online', mirror: '' } })),
        facts: facts(''),
      },
      { title: 'Helm on the host', plan: online, facts: facts('/usr/local/bin/helm') },
      {
        title: 'Helm on the host but not in the bundle',
        plan: (plan) => withRainbond(plan),
        facts: facts('/bin/helm'),
        bundle,
      },
      { title: 'facts of an older version', plan: online, facts: facts() },
      { title: 'no facts yet', plan: online },
      { title: 'a bundle that was not read', plan: (plan) => withRainbond(plan), facts: facts(''), bundle: null },
    ],
    rejected: [
      {
        title: 'no Helm in the bundle or on the host',
        plan: (plan) => withRainbond(plan),
        facts: facts(''),
        bundle,
        findings: [
          {
            severity: 'block',
            path: 'artifacts.folder',
            hosts: ['node-1'],
            values: { host: 'node-1', architecture: 'amd64', origin: 'bundle' },
          },
        ],
      },
      {
        title: 'no bundle, and no Helm on the host',
        plan: online,
        facts: facts(''),
        findings: [
          {
            severity: 'block',
            path: 'artifacts.kind',
            hosts: ['node-1'],
            values: { host: 'node-1', architecture: 'amd64', origin: 'online' },
          },
        ],
      },
    ],
  });
});

describe('plan.rainbond.trust', () => {
  /** An existing cluster with SSH access to the first host only. */
  const existing = (version: string, change: (plan: Plan) => void = () => undefined, kind: '5.17' | '6.x' = '6.x') => ({
    plan: (plan: Plan) =>
      withRainbond(plan, kind, (each) => {
        Object.assign(each.kubernetes, { distribution: 'existing', version, runner: 'node-1' });
        each.registry = { kind: 'built-in' };
        for (const host of each.hosts.slice(1)) host.ssh.credential = '';
        change(each);
      }),
  });
  const found = (runtime: string, file: string, line: string) => [
    {
      severity: 'block' as const,
      risk: true as const,
      path: 'registry.kind',
      hosts: ['node-2', 'node-3'],
      values: { count: 2, runtime, file, line },
    },
  ];
  const rancher = 'configs: {goodrain.me: {tls: {insecure_skip_verify: true}}}';

  testRule(planRainbondTrust, {
    accepted: [
      {
        title: 'a new cluster',
        plan: (plan) =>
          withRainbond(plan, '6.x', (each) => {
            each.registry = { kind: 'built-in' };
          }),
      },
      {
        title: 'an external registry',
        ...existing('v1.34.1', (plan) => {
          plan.registry = { ...plan.registry, kind: 'external', address: 'r.example' } as Plan['registry'];
        }),
      },
      {
        title: 'SSH to every node',
        ...existing('v1.34.1', ({ hosts }) => {
          for (const host of hosts) host.ssh.credential = 'ops-key';
        }),
      },
    ],
    rejected: [
      {
        title: 'nodes that Slipway can’t configure',
        ...existing('v1.34.1'),
        findings: found(
          'containerd',
          '/etc/containerd/certs.d/goodrain.me/hosts.toml',
          'server = "https://goodrain.me", skip_verify = true',
        ),
      },
      {
        title: 'unconfigurable nodes with 5.17, whose install doesn’t pull from the registry',
        ...existing('v1.27.3+k3s1', undefined, '5.17'),
        findings: found('k3s', '/etc/rancher/k3s/registries.yaml', rancher).map(({ risk: _, ...each }) => ({
          ...each,
          severity: 'warn' as const,
        })),
      },
      {
        title: 'unconfigurable RKE2 nodes',
        ...existing('v1.34.1+rke2r1'),
        findings: found('rke2', '/etc/rancher/rke2/registries.yaml', rancher),
      },
      {
        title: 'unconfigurable K3s nodes',
        ...existing('v1.34.1+k3s1'),
        findings: found('k3s', '/etc/rancher/k3s/registries.yaml', rancher),
      },
    ],
  });
});

describe('plan.rainbond.values', () => {
  const values = (text: string) => ({
    plan: (plan: Plan) => {
      plan.rainbond = rainbondSchema.parse({ kind: '6.x', values: text });
    },
  });

  testRule(planRainbondValues, {
    accepted: [
      { title: 'none', ...values('') },
      { title: 'a comment only', ...values('# later\n') },
      { title: 'a map', ...values('Cluster:\n  imagePullPolicy: IfNotPresent\n') },
    ],
    rejected: [
      {
        title: 'invalid YAML',
        ...values('Cluster:\n  replicas: [1\n'),
        findings: [
          {
            severity: 'block',
            path: 'rainbond.values',
            values: {
              problem: 'syntax',
              line: 3,
              column: 1,
              found: 'Flow sequence in block collection must be sufficiently indented and end with a ]',
            },
          },
        ],
      },
      {
        title: 'a string',
        ...values('replicas=2'),
        findings: [
          {
            severity: 'block',
            path: 'rainbond.values',
            values: { problem: 'notAMap', line: 1, column: 1, found: 'replicas=2' },
          },
        ],
      },
    ],
  });
});

describe('plan.rainbond.plain', () => {
  const changed = (change: (plan: Plan) => void, kind: '5.17' | '6.x' = '6.x') => ({
    plan: (plan: Plan) => withRainbond(plan, kind, change),
  });
  const minio = { severity: 'info' as const, path: 'rainbond.kind', values: { what: 'minio' } };
  const info = (what: string, path: string) => ({ severity: 'info' as const, path, values: { what } });

  testRule(planRainbondPlaintextPasswords, {
    accepted: [
      { title: 'no Rainbond' },
      {
        title: '5.17 with a registry without a login, and the built-in MySQL',
        ...changed((plan) => {
          plan.database = { kind: 'built-in' };
          Object.assign(plan.registry, { credential: '' });
        }, '5.17'),
      },
      {
        title: '5.17 with the built-in registry, which has a separate password',
        ...changed((plan) => {
          plan.database = { kind: 'built-in' };
          plan.registry = { kind: 'built-in' };
        }, '5.17'),
      },
    ],
    rejected: [
      {
        title: 'MySQL and registry passwords',
        plan: withRainbond,
        findings: [info('database', 'database.credential'), info('registry', 'registry.credential')],
      },
      {
        title: 'MinIO, where no NetworkPolicy protects it',
        ...changed((plan) => {
          delete plan.adminNetworks;
          plan.database = { kind: 'built-in' };
          plan.registry = { kind: 'built-in' };
        }),
        findings: [minio],
      },
    ],
  });
});
