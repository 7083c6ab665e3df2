import { describe, expect, test } from 'vitest';
import { buildPlan, outside } from '../testing/build-plan';
import { assess } from './assess';
import { type FailureMode, failureOf, noFailure } from './failure';
import { modelOf } from './model';
import type { CapabilityId } from './requirement';

const three = ['all', 'all nfs', 'all copy'];
const single = buildPlan(three, { ...outside, storage: { kind: 'nfs-server' } });
const pair = buildPlan(three, { ...outside, storage: { kind: 'nfs-server', mode: 'primary-secondary' } });

function verdict(plan: typeof single, id: CapabilityId, holders: string[], mode?: FailureMode) {
  const model = modelOf(plan);
  const found = assess(model, failureOf(model, holders, mode)).find(({ capability }) => capability === id);
  if (!found) throw new Error(`${id} is not a capability of the plan`);
  return found;
}

describe('availability assessment details', () => {
  test('reports the host counts of the rule that determines the state', () => {
    expect(verdict(single, 'etcd-quorum', ['host:1', 'host:2']).affected[0]).toMatchObject({
      rule: 'etcd.quorum',
      component: 'etcd-member',
      alive: 1,
      of: 3,
      need: 2,
      lost: ['host:1', 'host:2'],
      via: null,
    });
  });

  test('an inherited failure names the capability that caused it', () => {
    expect(verdict(single, 'rainbond-console', ['host:1']).affected).toMatchObject([
      { rule: 'storage.nfs.single', state: 'down', via: 'storage-io' },
      { rule: 'rainbond.queue', state: 'down', certain: false, back: { kind: 'seconds' } },
      { rule: 'rainbond.api', state: 'down', certain: false, back: { kind: 'seconds' } },
    ]);
  });

  test('lists each unmet rule once', () => {
    const rules = verdict(single, 'rainbond-console', ['host:0', 'host:1']).affected.map(({ rule }) => rule);
    expect(new Set(rules).size).toBe(rules.length);
    expect(rules).toEqual(expect.arrayContaining(['etcd.quorum', 'storage.nfs.single']));
  });

  test('assumes the declared availability of external services until they fail', () => {
    expect(verdict(single, 'database', []).declared).toEqual(['service:database']);
    expect(verdict(single, 'database', ['service:database'])).toMatchObject({
      state: 'down',
      declared: [],
      back: { kind: 'declared', services: ['service:database'] },
    });
  });

  test('all capabilities are unaffected when there is no failure', () => {
    expect(assess(modelOf(single), noFailure).flatMap(({ affected }) => affected)).toEqual([]);
  });
});

describe('recovery', () => {
  test('recovery waits for powered-off or partitioned hosts, but replaces destroyed hosts', () => {
    expect(verdict(single, 'etcd-quorum', ['host:1', 'host:2']).back).toEqual({
      kind: 'hosts',
      hosts: ['host:1', 'host:2'],
      count: 1,
      mode: 'powered-off',
    });
    expect(verdict(single, 'etcd-quorum', ['host:1'], 'cut-off').back).toMatchObject({
      kind: 'hosts',
      mode: 'cut-off',
    });
    expect(verdict(single, 'etcd-quorum', ['host:1'], 'lost').back).toMatchObject({
      kind: 'person',
      act: 'new-member',
    });
  });

  test('lost data requires restoring a backup', () => {
    expect(verdict(single, 'storage-data', ['host:1'], 'lost').back).toEqual({
      kind: 'never',
      act: 'restore-backup',
      hosts: ['host:1'],
    });
  });

  test('NFS failover requires a running standby', () => {
    expect(verdict(pair, 'storage-io', ['host:1']).back).toMatchObject({ kind: 'person', act: 'switch-nfs' });
    expect(verdict(pair, 'storage-io', ['host:1', 'host:2']).back).toMatchObject({
      kind: 'hosts',
      mode: 'powered-off',
    });
  });

  test('a lost worker’s pods move after 5 min 50 s, or 5 min 40 s before Kubernetes 1.32', () => {
    expect(verdict(single, 'scheduling', ['host:2']).back).toEqual({ kind: 'seconds', from: 350, to: 350 });
    const old = { ...single, kubernetes: { ...single.kubernetes, version: 'v1.30.2' } };
    expect(verdict(old, 'scheduling', ['host:2']).back).toEqual({ kind: 'seconds', from: 340, to: 340 });
  });

  test('a missing capability requires completing the plan', () => {
    const plan = buildPlan(['cp', 'cp', 'cp']);
    expect(verdict(plan, 'scheduling', [])).toMatchObject({
      state: 'down',
      back: { kind: 'person', act: 'complete-plan' },
    });
  });

  test('a Rainbond console replica on a block volume waits for eviction and forced detach', () => {
    const plan = buildPlan(['all', 'all', 'all'], {
      ...outside,
      storage: { kind: 'storage-class', name: 'block', shared: false },
    });
    expect(verdict(plan, 'rainbond-console', ['host:1']).back).toEqual({ kind: 'seconds', from: 710, to: 747 });
  });
});

describe('recovery warnings', () => {
  test('warns of split brain when the primary is partitioned', () => {
    expect(verdict(pair, 'storage-io', ['host:1'], 'cut-off').cautions).toEqual([
      { key: 'two-primaries', hosts: ['host:1'] },
    ]);
    expect(verdict(pair, 'storage-io', ['host:1']).cautions).toEqual([]);
  });
});

test('model and verdicts can be cloned for a web worker', () => {
  const model = modelOf(single);
  const verdicts = assess(model, failureOf(model, ['host:1'], 'lost'));
  expect(structuredClone({ model, verdicts })).toEqual({ model, verdicts });
});
