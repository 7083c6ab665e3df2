import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { goldenInput, goldenRunbook } from '@/lib/runbook/testing';
import { runKubeconfig } from '@/lib/runs/runs';
import { fakeRunbook } from '@/lib/runs/testing/fake-runbook';
import { clusterCreationActions } from '@/lib/store/cluster-proof';
import { getPlan } from '@/lib/store/plans';
import { seal } from '@/lib/store/seal';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { loadInstalledState, madeCluster } from './installed';
import { rainbondLogin } from './rainbond-login';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
});
afterAll(() => database.close());

const runbook = fakeRunbook([{ id: 'a' }], { watch: { kubeconfigOutput: 'kc', namespaces: [], rainbond: false } });

async function newPlan(document = samplePlan((plan) => withRainbond(plan))): Promise<string> {
  const planId = randomUUID();
  await database.pool.query(`INSERT INTO plan (id, name, updated_at, updated_by) VALUES ($1, 'p', now(), 'test')`, [
    planId,
  ]);
  await database.pool.query(
    `INSERT INTO plan_revision (plan_id, number, document, created_by) VALUES ($1, 1, $2, 'test')`,
    [planId, JSON.stringify(document)],
  );
  return planId;
}

async function run(planId: string, number: number, kind: string, state: string, kubeconfig = true): Promise<string> {
  const id = randomUUID();
  await database.pool.query(
    `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by, started_at, finished_at)
     VALUES ($1, $2, $3, 1, $4, $5, '', $6, 'test', '2026-01-01 10:00', '2026-01-01 10:12:04')`,
    [id, planId, number, kind, JSON.stringify(runbook), state],
  );
  if (kubeconfig)
    await database.pool.query(
      `INSERT INTO run_value (run_id, key, sealed, secret) VALUES ($1, 'output:kc', $2, true)`,
      [id, seal(`kubeconfig of run ${number}`)],
    );
  return id;
}

it('returns the latest successful install that has a kubeconfig', async () => {
  const planId = await newPlan();
  expect(await loadInstalledState(planId)).toBeNull();
  await run(planId, 1, 'install', 'failed');
  await run(planId, 2, 'fix', 'succeeded');
  await run(planId, 3, 'install', 'succeeded', false);
  expect(await loadInstalledState(planId)).toBeNull();
  const runId = await run(planId, 4, 'install', 'succeeded');
  await run(planId, 5, 'install', 'failed');
  const found = await loadInstalledState(planId);
  expect(found).toMatchObject({ runId, number: 4, revision: 1, uninstalledBy: null });
  expect((found?.finishedAt ?? 0) - (found?.startedAt ?? 0)).toBe(724_000);
  expect(found?.plan.rainbond.kind).toBe('6.x');
});

it('reports no installed cluster between a successful reset and the next install', async () => {
  const planId = await newPlan();
  const found = async () => [(await loadInstalledState(planId))?.number, (await getPlan(planId)).installed];
  await run(planId, 1, 'install', 'succeeded');
  await run(planId, 2, 'reset', 'failed', false);
  expect(await found()).toEqual([1, true]);
  await run(planId, 3, 'reset', 'succeeded', false);
  await run(planId, 4, 'install', 'failed');
  expect(await found()).toEqual([undefined, false]);
  await run(planId, 5, 'install', 'succeeded');
  expect(await found()).toEqual([5, true]);
});

it('recognizes an install on an existing cluster by its stored kubeconfig', async () => {
  const planId = await newPlan();
  const existing = { secret: 'kubeconfig', through: '' };
  const watch = { kubeconfigOutput: '', namespaces: [], rainbond: true, existing };
  const id = await run(planId, 1, 'install', 'succeeded', false);
  await database.pool.query('UPDATE run SET runbook = $2 WHERE id = $1', [
    id,
    JSON.stringify(fakeRunbook([{ id: 'a' }], { watch })),
  ]);
  expect(await loadInstalledState(planId)).toBeNull();
  await database.pool.query(
    `INSERT INTO run_value (run_id, key, sealed, secret) VALUES ($1, 'secret:kubeconfig', 'sealed', true)`,
    [id],
  );
  expect(await loadInstalledState(planId)).toMatchObject({ runId: id });
});

it('omits Rainbond after an uninstall until the next install', async () => {
  const planId = await newPlan();
  await run(planId, 1, 'install', 'succeeded');
  await run(planId, 2, 'uninstall-rainbond', 'failed', false);
  expect((await loadInstalledState(planId))?.plan.rainbond.kind).toBe('6.x');
  await run(planId, 3, 'uninstall-rainbond', 'succeeded', false);
  const without = await loadInstalledState(planId);
  expect(without).toMatchObject({ number: 1, uninstalledBy: 3, plan: { rainbond: { kind: 'none' } } });
  await run(planId, 4, 'install', 'succeeded');
  expect(await loadInstalledState(planId)).toMatchObject({
    number: 4,
    uninstalledBy: null,
    plan: { rainbond: { kind: '6.x' } },
  });
});

it('retains a removed host’s settings only if the host was removed as lost', async () => {
  const plan = samplePlan();
  const planId = await newPlan(plan);
  await run(planId, 1, 'install', 'succeeded');
  for (const [at, action] of ['remove-node', 'remove-clean'].entries())
    await database.pool.query('UPDATE run SET runbook = $2 WHERE id = $1', [
      await run(planId, at + 2, 'remove-host', 'succeeded', false),
      JSON.stringify({ removes: [plan.hosts[at]?.name], steps: [{ action: 'remove-cordon' }, { action, id: 'a' }] }),
    ]);
  const installed = await loadInstalledState(planId);
  expect(installed?.lost).toEqual(plan.hosts.slice(0, 1));
});

it('omits removed hosts until the next install', async () => {
  const planId = await newPlan();
  const [first = '', second = '', third = ''] = samplePlan().hosts.map(({ name }) => name);
  const remove = async (number: number, host: string, state = 'succeeded') => {
    const id = await run(planId, number, 'remove-host', state, false);
    await database.pool.query('UPDATE run SET runbook = $2 WHERE id = $1', [
      id,
      JSON.stringify(fakeRunbook([{ id: 'a' }], { removes: [host] })),
    ]);
  };
  const hosts = async () => (await loadInstalledState(planId))?.plan.hosts.map(({ name }) => name);
  await run(planId, 1, 'install', 'succeeded');
  await remove(2, third, 'failed');
  expect(await hosts()).toEqual([first, second, third]);
  await remove(3, third);
  await remove(4, first);
  expect(await hosts()).toEqual([second]);
  expect(await loadInstalledState(planId)).toMatchObject({ number: 1, removed: [third, first] });
  await run(planId, 5, 'install', 'succeeded');
  expect(await hosts()).toEqual([first, second, third]);
});

it('uses the Kubernetes version of the last upgrade until the next install', async () => {
  const planId = await newPlan();
  const upgrade = async (number: number, version: string, state = 'succeeded') => {
    const id = await run(planId, number, 'upgrade-kubernetes', state, false);
    const runbook = fakeRunbook([{ id: 'a' }], { kubernetes: version });
    await database.pool.query('UPDATE run SET runbook = $2 WHERE id = $1', [id, JSON.stringify(runbook)]);
  };
  const version = async () => (await loadInstalledState(planId))?.plan.kubernetes.version;
  await run(planId, 1, 'install', 'succeeded');
  const made = await version();
  await upgrade(2, 'v1.37.1', 'failed');
  expect(await version()).toBe(made);
  await upgrade(3, 'v1.37.1');
  await upgrade(4, 'v1.37.3');
  expect(await loadInstalledState(planId)).toMatchObject({
    number: 1,
    removed: [],
  });
  expect(await version()).toBe('v1.37.3');
  await run(planId, 5, 'install', 'succeeded');
  expect(await version()).toBe(made);
});

it('uses the Kubernetes version that an etcd restore recorded', async () => {
  const planId = await newPlan();
  await run(planId, 1, 'install', 'succeeded');
  const id = await run(planId, 2, 'restore-etcd', 'succeeded', false);
  await database.pool.query('UPDATE run SET runbook = $2 WHERE id = $1', [id, { restoresTo: 0 }]);
  await database.pool.query(
    `INSERT INTO run_value (run_id, key, sealed, secret) VALUES ($1, 'output:restored-on', $2, false)`,
    [id, seal('v1.35.4')],
  );
  expect((await loadInstalledState(planId))?.plan.kubernetes.version).toBe('v1.35.4');
});

it('combines the versions from separate Rainbond and Kubernetes upgrades', async () => {
  const planId = await newPlan();
  await run(planId, 1, 'install', 'succeeded');
  const upgrade = async (number: number, kind: string, versions: Parameters<typeof fakeRunbook>[1]) => {
    const id = await run(planId, number, kind, 'succeeded', false);
    const runbook = fakeRunbook([{ id: 'a' }], versions);
    await database.pool.query('UPDATE run SET runbook = $2 WHERE id = $1', [id, JSON.stringify(runbook)]);
  };
  const rainbond = { version: '6.9.3', installVersion: 'v6.9.8-release' };
  await upgrade(2, 'upgrade-rainbond', { rainbond });
  await upgrade(3, 'upgrade-kubernetes', { kubernetes: 'v1.37.3' });
  expect((await loadInstalledState(planId))?.plan).toMatchObject({ rainbond, kubernetes: { version: 'v1.37.3' } });
});

it('uses the MySQL primary from the last successful switchover', async () => {
  const planId = await newPlan(goldenInput('mysql-pair').plan);
  await run(planId, 1, 'install', 'succeeded');
  const switched = async (number: number, state: string, mysqlPrimary: string) => {
    const id = await run(planId, number, 'switch-mysql', state, false);
    await database.pool.query('UPDATE run SET runbook = $2 WHERE id = $1', [
      id,
      JSON.stringify({ ...runbook, mysqlPrimary }),
    ]);
    return (await loadInstalledState(planId))?.plan.hosts.find(({ roles }) => roles.includes('mysql-primary'))?.name;
  };
  expect(await switched(2, 'succeeded', 'node-2')).toBe('node-2');
  expect(await switched(3, 'failed', 'node-1')).toBe('node-2');
  expect(await switched(4, 'succeeded', 'node-1')).toBe('node-1');
});

it('uses the NFS primary from the last switchover', async () => {
  const planId = await newPlan(goldenInput('nfs-pair').plan);
  await run(planId, 1, 'install', 'succeeded');
  const id = await run(planId, 2, 'switch-nfs', 'succeeded', false);
  const switched = JSON.stringify({ ...runbook, nfsPrimary: 'node-2' });
  await database.pool.query('UPDATE run SET runbook = $2 WHERE id = $1', [id, switched]);
  const roles = (await loadInstalledState(planId))?.plan.hosts.map(({ roles }) =>
    roles.find((role) => /^nfs/.test(role)),
  );
  expect(roles).toEqual(['nfs-secondary', 'nfs-primary', undefined]);
});

it('returns the kubeconfig from the run that installed the cluster', async () => {
  const planId = await newPlan();
  expect(await madeCluster(planId)).toBeNull();
  await run(planId, 1, 'install', 'succeeded');
  const runId = await run(planId, 2, 'install', 'succeeded');
  await run(planId, 3, 'install', 'failed');
  expect(await madeCluster(planId)).toMatchObject({ installed: { runId }, kubeconfig: 'kubeconfig of run 2' });
});

/** Inserts a step attempt as the worker would. */
async function attempt(runId: string, step: string, state: string, startedAt = '2026-01-01 10:05'): Promise<void> {
  await database.pool.query(
    'INSERT INTO attempt (run_id, step_id, number, state, started_at) VALUES ($1, $2, 1, $3, $4)',
    [runId, step, state, startedAt],
  );
}

it('includes an install that failed after its nodes were Ready', async () => {
  const planId = await newPlan();
  const early = await run(planId, 1, 'install', 'failed');
  await attempt(early, 'kubeadm-init/node-1', 'succeeded');
  await attempt(early, 'verify-nodes/node-1', 'failed');
  expect(await loadInstalledState(planId)).toBeNull();
  expect((await getPlan(planId)).installed).toBe(false);
  const late = await run(planId, 2, 'install', 'failed');
  await attempt(late, 'verify-nodes/node-1', 'succeeded');
  await attempt(late, 'rainbond-region-api/node-1', 'failed');
  expect(await madeCluster(planId)).toMatchObject({
    installed: { runId: late, number: 2, state: 'failed', plan: { rainbond: { kind: '6.x' } } },
    kubeconfig: 'kubeconfig of run 2',
  });
  expect((await getPlan(planId)).installed).toBe(true);
});

it('includes Rainbond again when a failed install is retried after an uninstall', async () => {
  const planId = await newPlan();
  const install = await run(planId, 1, 'install', 'failed');
  await attempt(install, 'verify-nodes/node-1', 'succeeded');
  await run(planId, 2, 'uninstall-rainbond', 'succeeded', false);
  expect(await loadInstalledState(planId)).toMatchObject({ uninstalledBy: 2 });
  await attempt(install, 'rainbond-helm/node-1', 'succeeded', '2026-01-01 11:00');
  expect(await loadInstalledState(planId)).toMatchObject({ uninstalledBy: null, plan: { rainbond: { kind: '6.x' } } });
});

it('install runbooks contain a step that proves the cluster exists', () => {
  for (const name of ['three-hosts-debian', 'rainbond-6', 'existing-vip']) {
    const { steps } = goldenRunbook(name);
    expect(
      steps.filter(({ action }) => clusterCreationActions.includes(action)),
      name,
    ).not.toEqual([]);
  }
});

it('uses a renewed kubeconfig until the next install', async () => {
  const planId = await newPlan();
  const first = await run(planId, 1, 'install', 'succeeded');
  await run(planId, 2, 'renew-certificates', 'succeeded');
  expect(await madeCluster(planId)).toMatchObject({ installed: { runId: first }, kubeconfig: 'kubeconfig of run 2' });
  await run(planId, 3, 'install', 'succeeded');
  expect(await madeCluster(planId)).toMatchObject({ installed: { number: 3 }, kubeconfig: 'kubeconfig of run 3' });
  await run(planId, 4, 'renew-certificates', 'succeeded');
  expect(await runKubeconfig(first)).toBe('kubeconfig of run 2');
});

it('returns the Rainbond administrator login until Rainbond is uninstalled', async () => {
  const planId = await newPlan();
  const install = async (number: number, user: string) =>
    database.pool.query(
      `INSERT INTO run_value (run_id, key, sealed, secret)
       VALUES ($1, 'output:rainbond-administrator-name', $2, false), ($1, 'secret:rainbond-administrator', $3, true)`,
      [await run(planId, number, 'install', 'succeeded'), seal(user), seal('generated')],
    );
  expect(await rainbondLogin(planId)).toBeNull();
  await install(1, 'admin');
  await run(planId, 2, 'install', 'failed');
  expect(await rainbondLogin(planId)).toEqual({ url: 'http://10.0.0.101:7070', user: 'admin', password: 'generated' });
  expect(await rainbondLogin(await newPlan())).toBeNull();
  await run(planId, 3, 'uninstall-rainbond', 'succeeded', false);
  expect(await rainbondLogin(planId)).toBeNull();
  // The Rainbond console already had accounts.
  await install(4, '-');
  expect(await rainbondLogin(planId)).toBeNull();
});

it('tracks a host’s maintenance mode from cordon to uncordon, even if later steps fail', async () => {
  const planId = await newPlan();
  let number = 1;
  await run(planId, number, 'install', 'succeeded');
  const after = async (kind: string, step: string, state = 'succeeded') => {
    await attempt(await run(planId, ++number, kind, 'failed', false), step, state);
    return (await loadInstalledState(planId))?.maintenance;
  };
  expect(await after('enter-maintenance', 'health-gate/node-1')).toEqual([]);
  expect(await after('enter-maintenance', 'enter-maintenance/node-1')).toEqual(['node-1']);
  expect(await after('enter-maintenance', 'enter-maintenance/node-2', 'satisfied')).toEqual(['node-1', 'node-2']);
  expect(await after('end-maintenance', 'end-maintenance/node-1', 'failed')).toEqual(['node-1', 'node-2']);
  expect(await after('end-maintenance', 'end-maintenance/node-1')).toEqual(['node-2']);
  expect(await after('enter-maintenance', 'enter-maintenance/node-3', 'cancelled')).toEqual(['node-2']);
  await after('end-maintenance', 'end-maintenance/node-2', 'cancelled');
  // These steps started before they were cancelled, so both nodes may be cordoned.
  await database.pool.query("UPDATE attempt SET act_started_at = started_at WHERE step_id LIKE '%-maintenance/%'");
  expect((await loadInstalledState(planId))?.maintenance).toEqual(['node-2', 'node-3']);
});

it('remembers lowered priorities after maintenance, until each is restored or its host is wiped', async () => {
  const planId = await newPlan(samplePlan(() => {}, 'rainbond-three-hosts'));
  let number = 0;
  const after = async (kind: string, ...actions: string[]) => {
    const id = await run(planId, ++number, kind, 'succeeded');
    for (const action of [kind, ...actions]) await attempt(id, `${action}/node-1`, 'succeeded');
    await database.pool.query('UPDATE attempt SET act_started_at = started_at WHERE run_id = $1', [id]);
    if (kind === 'remove-host')
      await database.pool.query(`UPDATE run SET runbook = runbook || '{"removes": ["node-1"]}' WHERE id = $1`, [id]);
    return (await loadInstalledState(planId))?.demoted;
  };
  await after('install');
  expect(await after('enter-maintenance', 'release-vips', 'demote-mysql')).toEqual([]);
  expect(await after('end-maintenance')).toEqual(['node-1']);
  expect(await after('end-maintenance', 'restore-vip-priority')).toEqual(['node-1']);
  expect(await after('install')).toEqual(['node-1']);
  expect(await after('end-maintenance', 'restore-mysql-weight')).toEqual([]);
  for (const [lowering, undoing] of [
    ['release-vips', 'install'],
    ['demote-mysql', 'remove-host'],
    ['demote-mysql', 'reset'],
  ] as const) {
    await after('enter-maintenance', lowering);
    expect(await after('end-maintenance')).toEqual(['node-1']);
    await after(undoing);
    expect(await after('install')).toEqual([]);
  }
});
