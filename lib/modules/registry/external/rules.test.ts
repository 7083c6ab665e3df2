import { describe, expect, test } from 'vitest';
import {
  planRegistryAddress,
  planRegistryCa,
  planRegistryHttp,
  planRegistryNamespace,
  setRegistryAddress,
} from '@/lib/modules/registry/external/rules';
import { testFix } from '@/lib/plan/fixes/testing';
import { testRule } from '@/lib/plan/rules/testing';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { type Plan, registrySchema } from '@/lib/plan/schema';

describe('set-registry-address', () => {
  testFix(setRegistryAddress, [
    {
      title: 'a scheme in the address moves to its own field',
      plan: (plan) =>
        withRainbond(plan, '6.x', ({ registry }) => {
          Object.assign(registry, { address: 'http://registry.corp.example:5000/' });
        }),
      rule: 'plan.registry.address',
      says: 'Use registry.corp.example:5000 over http',
      gives: ({ registry }) => registry.kind === 'external' && [registry.address, registry.scheme],
      expected: ['registry.corp.example:5000', 'http'],
      stale: (plan) => {
        plan.registry = { kind: 'built-in' };
      },
    },
  ]);
});

describe('plan.registry.address', () => {
  const at = (address: string) => ({
    plan: (plan: Plan) => {
      plan.registry = registrySchema.parse({ kind: 'external', address });
    },
  });
  const found = (problem: string, address: string, fix?: string) => ({
    severity: 'block' as const,
    path: 'registry.address',
    values: { problem, found: address },
    ...(fix ? { fix } : {}),
  });

  testRule(planRegistryAddress, {
    accepted: [
      { title: 'the built-in registry' },
      { title: 'a name', ...at('registry.corp.example') },
      { title: 'an address with a port', ...at('10.0.0.60:65535') },
    ],
    rejected: [
      { title: 'empty', ...at(''), findings: [found('empty', '')] },
      {
        title: 'a scheme',
        ...at('https://registry.corp.example/'),
        findings: [found('scheme', 'https://registry.corp.example/', 'set-registry-address')],
      },
      {
        title: 'a scheme and a path, which needs two fields',
        ...at('https://registry.corp.example/team'),
        findings: [found('scheme', 'https://registry.corp.example/team')],
      },
      { title: 'a path', ...at('registry.corp.example/team'), findings: [found('path', 'registry.corp.example/team')] },
      { title: 'a port out of range', ...at('registry:65536'), findings: [found('format', 'registry:65536')] },
      { title: 'an incomplete IP address', ...at('10.0.0'), findings: [found('format', '10.0.0')] },
    ],
  });
});

describe('plan.registry.ca', () => {
  /** A three-byte ASN.1 SEQUENCE, which this rule accepts as a certificate. */
  const pem = '-----BEGIN CERTIFICATE-----\nMAMCAQE=\n-----END CERTIFICATE-----\n';
  const registry = (ca: string, scheme: 'http' | 'https' = 'https') => ({
    plan: (plan: Plan) => {
      plan.registry = registrySchema.parse({ kind: 'external', address: 'registry.corp.example', ca, scheme });
    },
  });

  testRule(planRegistryCa, {
    accepted: [
      { title: 'no CA when hosts already trust the certificate', ...registry(' ') },
      { title: 'one', ...registry(pem) },
      { title: 'the built-in registry' },
    ],
    rejected: [
      {
        title: 'text that is not a certificate',
        ...registry('registry.corp.example'),
        findings: [{ severity: 'block', path: 'registry.ca', values: { problem: 'none', number: 1 } }],
      },
      {
        title: 'a truncated second certificate',
        ...registry(pem + pem.slice(0, 40)),
        findings: [{ severity: 'block', path: 'registry.ca', values: { problem: 'unclosed', number: 2 } }],
      },
      {
        title: 'an unused CA with HTTP',
        ...registry(pem, 'http'),
        findings: [{ severity: 'info', path: 'registry.ca', values: { problem: 'unused', number: 1 } }],
      },
    ],
  });
});

describe('plan.registry.http', () => {
  const over = (scheme: 'http' | 'https') => ({
    plan: (plan: Plan) => {
      plan.registry = registrySchema.parse({ kind: 'external', address: 'registry.corp.example', scheme });
    },
  });

  testRule(planRegistryHttp, {
    accepted: [{ title: 'https', ...over('https') }, { title: 'the built-in registry' }],
    rejected: [
      {
        title: 'http',
        ...over('http'),
        findings: [{ severity: 'warn', path: 'registry.scheme', values: { found: 'registry.corp.example' } }],
      },
    ],
  });
});

describe('plan.registry.namespace', () => {
  const named = (namespace: string) => ({
    title: `"${namespace}"`,
    plan: (plan: Plan) => withRainbond(plan, '6.x', ({ registry }) => Object.assign(registry, { namespace })),
  });

  testRule(planRegistryNamespace, {
    accepted: ['', 'rainbond', 'team/apps', 'a.b_c__d--1'].map(named),
    rejected: ['Rainbond', '/apps', 'apps/', 'my apps', 'a..b', 'hub:5000/apps', '应用'].map((found) => ({
      ...named(found),
      findings: [{ severity: 'block', path: 'registry.namespace', values: { found } }],
    })),
  });

  test('only warns about the namespace of an installed cluster', () => {
    const plan = samplePlan(named('apps/').plan);
    expect(planRegistryNamespace.check({ plan, installed: plan, facts: {}, bundle: null })).toMatchObject([
      { severity: 'warn' },
    ]);
  });
});
