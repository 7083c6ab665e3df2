import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { withVersions } from '@/lib/plan/releases/with-versions';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { ownershipScript } from '@/lib/runs/steps/ownership-script';
import { insertPlan } from '@/lib/runs/testing';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { baselineOf, otherClusters, partialBaseline } from './baseline';
import { loadInstalledState } from './installed';
import { withPinnedReleases } from './pinned-releases';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
}, 120_000);
afterAll(() => database.close());

type Install = { plan: Plan; state: 'succeeded' | 'failed'; acted?: string[]; releases?: object };

/** Stores a plan with the given install runs. In each run, the nodes became Ready. */
async function installedBy(...installs: Install[]) {
  const { pool } = database;
  const planId = randomUUID();
  await insertPlan(pool, planId);
  for (const [index, { plan, state, acted = [], releases }] of installs.entries()) {
    const [runId, number] = [randomUUID(), index + 2];
    const runbook = { releases, hosts: plan.hosts, watch: { kubeconfigOutput: 'admin' } };
    await pool.query(`INSERT INTO plan_revision (plan_id, number, document, created_by) VALUES ($1, $2, $3, 'test')`, [
      planId,
      number,
      plan,
    ]);
    await pool.query(
      `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by, finished_at)
       VALUES ($1, $2, $3, $3, 'install', $4, '', $5, 'test', '1970-01-02')`,
      [runId, planId, number, runbook, state],
    );
    await pool.query(`INSERT INTO run_value (run_id, key, sealed, secret) VALUES ($1, 'output:admin', '', true)`, [
      runId,
    ]);
    await pool.query(
      `INSERT INTO attempt (run_id, step_id, number, state) SELECT $1, unnest($2::text[]) || '/node-1', 1, 'succeeded'`,
      [runId, ['verify-nodes', ...acted]],
    );
  }
  const installed = await loadInstalledState(planId);
  if (!installed) throw new Error('The install made no cluster');
  return installed;
}

const plan: Plan = { ...samplePlan(withRainbond), database: { kind: 'mysql-group', port: 3306 } };

test('services that a failed first install never started can still be changed', async () => {
  expect(await baselineOf(await installedBy({ plan, state: 'failed', acted: ['nfs-proof'] }))).toEqual({
    ...plan,
    database: { kind: 'built-in' },
    rainbond: { kind: 'none' },
  });
});

test('a name and port that an earlier release failed to apply can be reverted', async () => {
  const broken: Plan = { ...plan, name: 'renamed', database: { kind: 'mysql-group', port: 3307 } };
  expect(await baselineOf(await installedBy({ plan, state: 'succeeded' }, { plan: broken, state: 'failed' }))).toEqual(
    plan,
  );
});

test('an install that fails after a storage upgrade keeps the new release', async () => {
  const on = (storage: string) =>
    withVersions({ ...plan, storage: { kind: 'longhorn', replicas: 3, storageClass: 'longhorn' } }, { storage });
  const installed = await installedBy(
    { plan: on('1.11.3'), state: 'succeeded' },
    { plan: on('1.12.1'), state: 'failed' },
  );
  expect((await baselineOf(installed)).storage).toMatchObject({ release: '1.12.1' });
});

test('a pod CIDR that was never applied can be reverted even if its run succeeded', async () => {
  const broken = { ...plan, kubernetes: { ...plan.kubernetes, podCidr: '10.9.0.0/16' } };
  const installed = await installedBy(
    { plan, state: 'succeeded', acted: ['kubeadm-init'] },
    { plan: broken, state: 'succeeded' },
  );
  expect(await baselineOf(installed)).toEqual(plan);
});

test('network settings become immutable once the first control plane exists', async () => {
  const edited = { ...plan, name: 'renamed', kubernetes: { ...plan.kubernetes, podCidr: '10.9.0.0/16' } };
  const after = async (acted: string[]) =>
    partialBaseline((await installedBy({ plan, state: 'failed', acted })).planId, edited);
  expect(await after(['packages'])).toBeNull();
  expect(await after(['kubeadm-init'])).toEqual({ ...plan, name: 'renamed' });
});

test('overrides edited after kubeadm init count as a change', async () => {
  const overrides = { containerd: '', kubeadm: 'kind: KubeletConfiguration\nmaxPods: 50\n' };
  const edited = { ...plan, kubernetes: { ...plan.kubernetes, overrides } };
  const { planId } = await installedBy({ plan, state: 'failed', acted: ['kubeadm-init'] });
  expect((await partialBaseline(planId, edited))?.kubernetes.overrides).toEqual(plan.kubernetes.overrides);
});

test.each([
  ['mysql-databases', 'built-in'],
  ['mysql-migrate-switch', 'mysql-group'],
])('a migration that failed after %s leaves Rainbond on %s', async (action, kind) => {
  const first: Install = { plan: { ...plan, database: { kind: 'built-in' } }, state: 'succeeded' };
  const installed = await installedBy(first, { plan, state: 'failed', acted: [action] });
  expect((await baselineOf(installed)).database.kind).toBe(kind);
});

test('otherClusters excludes the given plan’s own cluster', async () => {
  const { planId } = await installedBy({ plan: { ...plan, name: 'listed' }, state: 'succeeded' });
  const names = async (id: string) => (await otherClusters(id)).map(({ name }) => name);
  expect(await names('another')).toContain('listed');
  expect(await names(planId)).not.toContain('listed');
});

test('components stay at their installed versions unless the plan specifies a version', async () => {
  const installed = await installedBy({ plan, state: 'succeeded', releases: { containerd: '2.2.1', runc: '1.3.0' } });
  const edited = { ...plan, kubernetes: { ...plan.kubernetes, components: { runc: '1.4.0' } } };
  const { components } = withPinnedReleases(edited, installed).kubernetes;
  expect(components).toMatchObject({ containerd: '2.2.1', runc: '1.4.0' });
});

test('the ownership check trusts an earlier install only for the same host', async () => {
  const { planId, runId: id } = await installedBy({ plan, state: 'succeeded' });
  const moved = { ...plan, hosts: plan.hosts.map((host) => ({ ...host, address: '10.0.0.99' })) };
  expect(await ownershipScript({ id, planId }, plan, 'node-1')).toMatch(/^installed_at='?86400\b/m);
  expect(await ownershipScript({ id, planId }, moved, 'node-1')).toMatch(/^installed_at='?0\b/m);
});
