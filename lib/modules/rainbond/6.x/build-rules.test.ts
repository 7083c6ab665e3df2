import { describe, expect } from 'vitest';
import { testFix } from '@/lib/plan/fixes/testing';
import { testRule } from '@/lib/plan/rules/testing';
import { withRainbond } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { sourcesSchema } from '@/lib/plan/sources/sources';
import {
  planBuildsMirrors,
  planBuildsPackages,
  planBuildsPolicy,
  planBuildsProxy,
  planBuildsRegistry,
  setInternetAccess,
} from './build-rules';

type Change = (plan: Plan) => void;
const path = 'rainbond.internetAccess';
const access =
  (internetAccess: object | undefined, ...changes: Change[]): Change =>
  (plan) => {
    withRainbond(plan);
    Object.assign(plan.rainbond, { internetAccess, installVersion: 'v6.9.8-release' });
    for (const change of changes) change(plan);
  };
const proxy = { kind: 'proxy', url: 'http://proxy.example:3128', user: '', credential: '', bypass: '' };
const none = { kind: 'none' };
const mirrored =
  (mirrors: object, logins = {}): Change =>
  (plan) => {
    plan.artifacts = { kind: 'online', mirror: '', sources: sourcesSchema.parse({ mirrors, logins }) };
  };
const hub = { 'docker.io': ['https://m.example', 'https://docker.io'] };
const release =
  (name: string): Change =>
  (plan) =>
    Object.assign(plan.rainbond, { installVersion: `v${name}-release` });
const noPolicies: Change = (plan) => Object.assign(plan.kubernetes, { version: 'v1.34.1', fastFailover: false });
const plainHttp: Change = (plan) => Object.assign(plan.registry, { scheme: 'http' });

describe('plan.builds.proxy', () => {
  const invalid = [
    ['url', 'url', { url: '' }],
    ['url', 'url', { url: 'proxy.example:3128' }],
    ['url', 'url', { url: 'socks5://proxy.example:1080' }],
    ['url', 'url', { url: 'http://proxy.example:99999' }],
    ['url', 'url', { url: 'http://proxy.example/proxy.pac' }],
    ['url', 'login', { url: 'http://me:pa/ss@proxy.example' }],
    ['user', 'user', { credential: 'proxy' }],
    ['bypass', 'bypass', { bypass: 'a.example;b.example' }],
    ['bypass', 'bypass', { bypass: '$(HTTP_PROXY)' }],
  ] as const;
  testRule(planBuildsProxy, {
    accepted: [{ title: 'no proxy', plan: access(none) }],
    rejected: [
      ...invalid.map(([field, problem, fields]) => ({
        title: JSON.stringify(fields),
        plan: access({ ...proxy, ...fields }),
        findings: [{ severity: 'block' as const, path: `${path}.${field}`, values: { problem } }],
      })),
      {
        title: 'a release that clones without the proxy',
        plan: access(proxy, release('6.9.5')),
        findings: [
          { severity: 'warn', path, values: { problem: 'git' } },
          { severity: 'info', path, values: { problem: 'scope' } },
        ],
      },
      {
        title: 'a valid proxy with a password',
        plan: access({ ...proxy, user: 'me', credential: 'proxy', bypass: '*.corp.example, 100.64.0.0/10' }),
        findings: [
          { severity: 'warn', path: `${path}.credential`, values: { problem: 'readable' } },
          { severity: 'info', path, values: { problem: 'scope' } },
        ],
      },
    ],
  });
});

describe('plan.builds.mirrors', () => {
  const ignored = (registries: string, login = 'no') => [
    { severity: 'warn' as const, path, values: { registries, login } },
  ];
  testRule(planBuildsMirrors, {
    accepted: [
      { title: 'a plain Docker Hub mirror', plan: access(none, mirrored(hub)) },
      { title: 'a file mirror', plan: access(none, mirrored({ 'dl.k8s.io': ['https://m.example/k8s'] })) },
    ],
    rejected: [
      {
        title: 'a path, and another registry',
        plan: access(none, mirrored({ 'docker.io': ['https://m.example/hub'], 'quay.io': ['https://q.example'] })),
        findings: ignored('docker.io, quay.io'),
      },
      {
        title: 'a login',
        plan: access(none, mirrored(hub, { 'm.example': { user: 'me', credential: 'mirror' } })),
        findings: ignored('docker.io', 'yes'),
      },
      { title: 'Rainbond 6.9.0', plan: access(none, mirrored(hub), release('6.9.0')), findings: ignored('docker.io') },
    ],
  });
});

describe('plan.builds.registry', () => {
  const found = (problem: string) => ({
    severity: 'warn' as const,
    path: 'registry.address',
    values: { problem, address: 'registry.corp.example' },
  });
  testRule(planBuildsRegistry, {
    accepted: [
      { title: 'plain HTTP with the policy', plan: access(none, plainHttp) },
      { title: 'plain HTTP, which 6.9.3 assumes', plan: access(none, plainHttp, noPolicies, release('6.9.3')) },
    ],
    rejected: [
      {
        title: 'a plan without the field',
        plan: access(undefined, plainHttp),
        findings: [{ ...found('unset'), fix: 'set-internet-access' }],
      },
      { title: 'a cluster without policies', plan: access(none, plainHttp, noPolicies), findings: [found('policies')] },
    ],
  });
});

describe('plan.builds.policy', () => {
  testRule(planBuildsPolicy, {
    accepted: [
      { title: 'a cluster with policies', plan: access(proxy) },
      { title: 'mirrors that Rainbond passes on', plan: access(none, mirrored(hub), noPolicies) },
    ],
    rejected: [
      {
        title: 'a proxy and a mirror of another registry',
        plan: access(proxy, mirrored({ 'quay.io': ['https://q.example'] }), noPolicies),
        findings: [{ severity: 'warn', path, values: { gateway: 'no', proxy: 'yes', mirrors: 'yes' } }],
      },
    ],
  });
});

describe('plan.builds.packages', () => {
  const local = (plan: Plan) => Object.assign(plan.rainbond, { sharedVolumes: false });
  const without = (role: string) => (plan: Plan) => {
    for (const host of plan.hosts.slice(1)) host.roles = host.roles.filter((each) => each !== role);
  };
  const found = (problem: string) => [
    { severity: 'warn' as const, path: 'rainbond.sharedVolumes', values: { problem, builders: 3 } },
  ];
  testRule(planBuildsPackages, {
    accepted: [
      { title: 'shared storage', plan: access(none) },
      { title: 'one builder with local volumes', plan: access(none, local, without('build')) },
      { title: 'Rainbond 5.17', plan: (plan) => withRainbond(plan, '5.17') },
    ],
    rejected: [
      { title: 'local volumes', plan: access(none, local), findings: found('storage') },
      { title: 'a cluster without policies', plan: access(none, noPolicies), findings: found('policies') },
      { title: 'builders on tainted hosts', plan: access(none, without('worker')), findings: found('tainted') },
    ],
  });
});

describe('set-internet-access', () => {
  testFix(setInternetAccess, [
    {
      title: 'a plan with a bundle',
      plan: access(undefined, plainHttp),
      rule: 'plan.builds.registry',
      says: 'Plan for no Internet access',
      gives: (plan) => plan.rainbond,
      expected: expect.objectContaining({ internetAccess: none }),
    },
  ]);
});
