import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { fetchCertificateExpiries } from '@/lib/cluster/open-reader';
import { HostError } from '@/lib/hosts/error';
import { samplePlan } from '@/lib/plan/samples';
import { listRuns } from '@/lib/runs/runs';
import { fakeRunbook } from '@/lib/runs/testing/fake-runbook';
import { stopQueue } from '@/lib/runs/worker/queue';
import { seal } from '@/lib/store/seal';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { certificateSchedule } from './certificates';
import { schedulesOf, startSchedules } from './schedules';

/** Only the cluster's certificates are mocked; runs, plans and the queue are real. */
vi.mock('@/lib/cluster/open-reader', async (original) => ({
  ...(await original<object>()),
  fetchCertificateExpiries: vi.fn(),
}));
const day = 86_400_000;
const endIn = (days: number) =>
  vi
    .mocked(fetchCertificateExpiries)
    .mockResolvedValue([{ kind: 'api', host: 'node-1', endsAt: Date.now() + days * day }]);

let database: TestDatabase;
let working: { stop: () => Promise<unknown> };
beforeAll(async () => {
  vi.stubEnv('SLIPWAY_MASTER_KEY', Buffer.alloc(32, 1).toString('base64'));
  database = await testDatabase();
  working = await startSchedules();
}, 60_000);
afterAll(async () => {
  await working.stop();
  await stopQueue();
  vi.unstubAllEnvs();
  await database.close();
});

const user = { id: 'ada' };
const night = { hour: 3, zone: 'Asia/Shanghai' };
const runbook = fakeRunbook([{ id: 'a' }], { watch: { kubeconfigOutput: 'kc', namespaces: [], rainbond: false } });
let planId: string;

async function addRun(number: number, kind: string, state: string): Promise<string> {
  const id = randomUUID();
  const finished = state === 'running' ? null : new Date();
  await database.pool.query(
    `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by, started_at, finished_at)
     VALUES ($1, $2, $3, 1, $4, $5, '', $6, 'test', now(), $7)`,
    [id, planId, number, kind, JSON.stringify(runbook), state, finished],
  );
  await database.pool.query(
    `INSERT INTO attempt (run_id, step_id, number, state) SELECT $1, step ->> 'id', 1, $2 FROM jsonb_array_elements($3::jsonb) step`,
    [id, state, JSON.stringify(runbook.steps)],
  );
  return id;
}

beforeEach(async () => {
  await database.pool.query('DELETE FROM plan');
  planId = randomUUID();
  await database.pool.query(`INSERT INTO plan (id, name, updated_at, updated_by) VALUES ($1, 'p', now(), 'test')`, [
    planId,
  ]);
  await database.pool.query(
    `INSERT INTO plan_revision (plan_id, number, document, created_by) VALUES ($1, 1, $2, 'test')`,
    [planId, JSON.stringify(samplePlan())],
  );
  const installed = await addRun(1, 'install', 'succeeded');
  await database.pool.query(`INSERT INTO run_value (run_id, key, sealed, secret) VALUES ($1, 'output:kc', $2, true)`, [
    installed,
    seal('kubeconfig'),
  ]);
});

/** Triggers the scheduled job and waits for it to finish. */
async function due(): Promise<void> {
  const count = async () =>
    Number(
      (
        await database.pool.query(
          `SELECT count(*) FROM pgboss.job WHERE name = 'certificates' AND state IN ('completed', 'retry', 'failed')`,
        )
      ).rows[0].count,
    );
  const before = await count();
  await certificateSchedule.hurry(planId);
  await expect.poll(count, { timeout: 20_000 }).toBe(before + 1);
}
const renewals = async () =>
  (await listRuns({ planId })).filter(({ kind }) => kind === 'renew-certificates').map(({ state }) => state);
const state = async () => (await schedulesOf(planId))['renew-certificates'];

test('renews certificates once when they expire within a month, and only if the schedule is enabled', async () => {
  endIn(20);
  expect((await state()).schedule).toBeNull();
  await certificateSchedule.hurry(planId);
  expect(await renewals()).toEqual([]);
  await certificateSchedule.save(planId, night, user);
  expect((await state()).schedule).toEqual(night);
  endIn(31);
  await due();
  expect(await renewals()).toEqual([]);
  endIn(20);
  await due();
  expect(await renewals()).toEqual(['queued']);
  // If the job is due again during the run, it waits and reports no error.
  await due();
  expect(await renewals()).toEqual(['queued']);
  expect((await state()).trouble).toBeNull();
  await certificateSchedule.save(planId, null, user);
  expect((await state()).schedule).toBeNull();
}, 60_000);

test('a renewal waits for another active run, and a failed renewal is resumed', async () => {
  endIn(20);
  await certificateSchedule.save(planId, night, user);
  const other = await addRun(2, 'install', 'running');
  await due();
  expect(await renewals()).toEqual([]);
  await database.pool.query('DELETE FROM run WHERE id = $1', [other]);
  await addRun(3, 'renew-certificates', 'failed');
  expect((await state()).last).toMatchObject({ number: 3, state: 'failed' });
  await due();
  expect(await renewals()).toEqual(['queued']);
}, 60_000);

test('reports a start failure until it is resolved, and deletes the schedule with its plan', async () => {
  await certificateSchedule.save(planId, night, user);
  vi.mocked(fetchCertificateExpiries).mockRejectedValue(
    new HostError('unreachable', { host: 'node-1', address: '10.0.0.1' }),
  );
  await due();
  expect((await state()).trouble?.problem).toEqual({
    code: 'errors.unreachable',
    values: { host: 'node-1', address: '10.0.0.1' },
  });
  endIn(300);
  await due();
  expect((await state()).trouble).toBeNull();
  await database.pool.query('DELETE FROM plan');
  await due();
  expect(await certificateSchedule.read(planId)).toBeNull();
}, 60_000);
