import { describe, expect, test } from 'vitest';
import { blocking, findingsOf, newClusterRuleIds, sorted } from '@/lib/plan/findings';
import { newPlan } from '@/lib/plan/new-plan';
import { planRules } from '@/lib/plan/rules/registry';
import { sampleBundle, sampleFactsOf, samplePlan, withRainbond } from '@/lib/plan/samples';
import type { PlanHost } from '@/lib/plan/schema';
import { clusterPlan } from '@/lib/plan/testing/cluster-plans';

const bundle = { folder: '/srv/bundle', index: sampleBundle(), problems: [] };

test('reports no findings for a valid plan with healthy hosts and a complete bundle', () => {
  const plan = samplePlan();
  expect(findingsOf({ plan, facts: sampleFactsOf(plan), bundle })).toEqual([]);
});

test('a highly available Rainbond plan has only the expected findings', () => {
  for (const kind of ['5.17', '6.x'] as const) {
    const plan = samplePlan((each) => withRainbond(each, kind));
    const facts = sampleFactsOf(plan, (known) => {
      Object.assign(known, { cpus: 8, memoryBytes: 16 * 2 ** 30 });
    });
    const ids = findingsOf({ plan, facts, bundle }).map(({ id, severity }) => `${severity} ${id}`);
    const expected = ['info plan.rainbond.single', 'info plan.rainbond.plain'];
    // Expected, because the sample plan uses a load balancer and, for Rainbond 5.17, an existing cluster.
    const risk = 'block plan.admin.unenforced';
    // The guide reuses the Kubernetes etcd, whose certificate gives access to the whole cluster.
    expect([...new Set(ids)]).toEqual(
      kind === '5.17' ? [risk, 'warn plan.etcd.reused', ...expected] : [risk, ...expected],
    );
  }
});

test('sorts blocking findings first, then by editor step', () => {
  const plan = samplePlan(({ hosts, entry, kubernetes, storage }) => {
    (hosts[0] as PlanHost).ssh.credential = '';
    if (entry.api.kind === 'keepalived') entry.api.virtualRouterId = 51;
    kubernetes.podCidr = '10.96.0.0/16';
    Object.assign(storage, { kind: 'built-in' });
  });
  const found = findingsOf({ plan, facts: {}, bundle }).map(({ severity, section, id }) => [severity, section, id]);
  expect(found).toEqual([
    ['block', 'hosts', 'plan.ssh.credential'],
    ['block', 'kubernetes', 'plan.cidr.overlap'],
    ['block', 'storage', 'plan.storage.local'],
    ['warn', 'hosts', 'plan.facts.missing'],
    ['warn', 'hosts', 'plan.facts.missing'],
    ['warn', 'hosts', 'plan.facts.missing'],
    ['warn', 'entry', 'plan.vip.vrid'],
  ]);
});

test('only blocking findings prevent an install', () => {
  const all = findingsOf({ plan: samplePlan(), facts: {}, bundle });
  expect(all.length).toBeGreaterThan(0);
  expect(blocking(all)).toEqual([]);
});

test('an empty plan reports only missing hosts and a missing VIP', () => {
  const found = findingsOf({ plan: newPlan('prod'), facts: {}, bundle: null });
  expect(found.map(({ id }) => id)).toEqual(['plan.hosts.min', 'plan.vip.missing']);
});

describe('existing clusters', () => {
  test('every rule id that is skipped for existing clusters exists', () => {
    const known = new Set(planRules.map(({ id }) => id));
    expect(newClusterRuleIds.filter((id) => !known.has(id))).toEqual([]);
  });

  const found = (plan: Parameters<typeof findingsOf>[0]['plan']) =>
    findingsOf({ plan, facts: {}, bundle: null, credentials: null }).map(({ id }) => id);

  test('a valid plan has no findings other than unsupported options', () => {
    expect(found(clusterPlan()).filter((id) => id !== 'plan.unsupported')).toEqual([]);
  });

  test('reports an even etcd count and overlapping CIDRs only for new clusters', () => {
    const change = (plan: ReturnType<typeof samplePlan>) => {
      plan.hosts.splice(2);
      plan.kubernetes.podCidr = plan.kubernetes.serviceCidr;
    };
    expect(found(samplePlan(change))).toEqual(expect.arrayContaining(['plan.etcd.odd', 'plan.cidr.overlap']));
    expect(found(clusterPlan(change)).filter((id) => id !== 'plan.unsupported')).toEqual([]);
  });
});

test('sorts a finding that must be fixed before the risks of earlier editor steps', () => {
  const base = { hosts: [], values: {} };
  const findings = sorted([
    { ...base, id: 'cpu.governor', severity: 'warn', section: 'hosts' },
    { ...base, id: 'cpu.min', severity: 'block', risk: true, section: 'hosts' },
    { ...base, id: 'nfs.squash', severity: 'block', section: 'storage' },
  ]);
  expect(findings.map(({ id }) => id)).toEqual(['nfs.squash', 'cpu.min', 'cpu.governor']);
});
