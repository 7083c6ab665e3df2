import { describe, expect, test } from 'vitest';
import { lossTable } from '@/components/review/loss-table';
import { samplePlan } from '@/lib/plan/samples';
import { buildPlan, outside } from '@/lib/plan/testing/build-plan';

const rows = (plan: ReturnType<typeof samplePlan>) =>
  Object.fromEntries(lossTable(plan).map(({ id, cells }) => [id, cells.map(({ state }) => state).join(' ')]));

describe('impact of each host failure', () => {
  test('with three control planes, a failure degrades etcd and the API fails over with its VIP', () => {
    expect(rows(samplePlan())).toMatchObject({
      'kubernetes-api': 'degraded passed passed',
      'etcd-quorum': 'degraded degraded degraded',
    });
  });

  test('with one control plane, only its failure takes down the API and etcd', () => {
    const plan = samplePlan(({ hosts }) => {
      for (const [index, host] of hosts.entries()) host.roles = index === 0 ? ['control-plane', 'etcd'] : ['worker'];
    });
    expect(rows(plan)).toMatchObject({
      'kubernetes-api': 'failed passed passed',
      'etcd-quorum': 'failed passed passed',
    });
  });

  test('shows a service missing from the plan as down for every host failure', () => {
    const plan = samplePlan(({ hosts }) => {
      for (const host of hosts) host.roles = ['control-plane', 'etcd'];
    });
    expect(rows(plan).scheduling).toBe('failed failed failed');
  });

  test('computes the host failure impact for three hosts with one NFS server', () => {
    const plan = buildPlan(['all', 'all nfs', 'all'], { ...outside, storage: { kind: 'nfs-server' } });
    expect(rows(plan)).toEqual({
      'kubernetes-api': 'passed passed passed',
      'etcd-quorum': 'degraded degraded degraded',
      'application-entry': 'degraded passed passed',
      scheduling: 'degraded degraded degraded',
      builds: 'degraded failed degraded',
      'storage-io': 'passed failed passed',
      registry: 'passed passed passed',
      database: 'passed passed passed',
      'rainbond-console': 'degraded failed degraded',
      uploads: 'failed failed failed',
    });
    const builds = lossTable(plan).find(({ id }) => id === 'builds');
    expect(builds?.cells.map(({ pauseSeconds }) => pauseSeconds)).toEqual([387, undefined, 387]);
  });

  test('includes a row for Slipway when it runs on one of the plan’s hosts', () => {
    const plan = samplePlan(({ slipway }) => Object.assign(slipway, { host: 'node-2' }));
    expect(rows(plan).slipway).toBe('passed failed passed');
    expect(rows(samplePlan()).slipway).toBeUndefined();
  });

  test('marks an outage as uncertain when the pod’s host is unknown', () => {
    const row = lossTable(samplePlan((plan) => Object.assign(plan, { storage: { kind: 'built-in' } }))).find(
      ({ id }) => id === 'storage-io',
    );
    expect(row?.cells[0]).toEqual({ host: 'node-1', state: 'failed', certain: false });
  });
});
