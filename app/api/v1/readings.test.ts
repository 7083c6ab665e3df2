import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { sampleBackupRunbook } from '@/lib/operations/back-up-platform/testing/samples';
import { samplePlan } from '@/lib/plan/samples';
import { goldenInput } from '@/lib/runbook/testing';
import { insertPlan } from '@/lib/runs/testing';
import { stopQueue } from '@/lib/runs/worker/queue';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { readCredentials, readPlatformBackups, readRun, readRuns } from './readings';

vi.mock('@/lib/operations/back-up-platform/overview', () => ({
  backupOverview: async () => ({
    backups: [
      { id: 'partial', partial: true },
      { id: 'complete', partial: false },
    ],
  }),
}));
vi.mock('@/lib/operations/snapshots/backup-list', () => ({
  backupList: async () => [
    { id: 'partial', missing: [{ what: 'mysql' }] },
    { id: 'complete', missing: [] },
  ],
}));

const user = { id: 'u', name: 'Wei', email: 'wei@example.test', role: 'viewer' } as const;
const runs: [id: string, reported: string, stored: string, attempts: string[], kind?: string][] = [
  ['complete', 'succeeded', 'succeeded', ['succeeded']],
  ['retried', 'succeeded', 'succeeded', ['failed', 'succeeded']],
  ['partial', 'failed', 'succeeded', ['failed']],
  ['interrupted', 'cancelled', 'cancelled', ['failed']],
  ['restore', 'succeeded', 'succeeded', ['failed'], 'restore-platform'],
  ['unfinished', 'running', 'running', ['failed']],
];
let database: TestDatabase;

beforeAll(async () => {
  database = await testDatabase();
  await insertPlan(database.pool, 'p');
  const runbook = sampleBackupRunbook(goldenInput('rainbond-three-hosts').plan);
  const step = runbook.steps.find(({ optional }) => optional) ?? expect.fail('no optional step');
  for (const [index, [id, , state, attempts, kind = runbook.kind]] of runs.entries()) {
    await database.pool.query(
      `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by)
       VALUES ($1, 'p', $2, 1, $3, $4, '', $5, 'u')`,
      [id, index + 1, kind, runbook, state],
    );
    await database.db.attempt.createMany({
      data: attempts.map((state, at) => ({ runId: id, stepId: step.id, number: at + 1, state })),
    });
  }
}, 300_000);
afterAll(async () => {
  await stopQueue();
  await database.close();
});

test.each(runs)('reports the %s run as %s, alone and in the list', async (id, state, _stored, attempts) => {
  const expected = { id, state, partial: attempts.at(-1) === 'failed' };
  expect(await readRun.definition.handler({ runId: id }, user)).toMatchObject(expected);
  expect(await readRuns.definition.handler({ limit: 50 }, user)).toContainEqual(expect.objectContaining(expected));
});

test.each([
  ['succeeded', 'retried'],
  ['failed', 'partial'],
] as const)('the newest %s backup is the %s one', async (state, id) => {
  expect(await readRuns.definition.handler({ kind: 'back-up-platform', state, limit: 1 }, user)).toMatchObject([
    { id },
  ]);
});

test('a partial backup appears in `list`, but not in `backups`', async () => {
  expect(await readPlatformBackups.definition.handler({ planId: 'p' }, user)).toMatchObject({
    backups: [{ id: 'complete' }],
    list: [{ partial: true }, { partial: false }],
  });
});

test('a credential is replaceable only while one uninstalled plan uses it', async () => {
  await database.db.plan.deleteMany();
  const { id } = await database.db.credential.create({
    data: { name: 'ops', kind: 'password', sealed: '', fingerprint: '' },
  });
  const document = samplePlan(({ hosts }) => {
    for (const host of hosts) host.ssh.credential = id;
  });
  const replaceableFor = async (role: 'operator' | 'viewer') =>
    (await readCredentials.definition.handler({}, { ...user, role }))[0]?.replaceableFor;
  const { planId } = await createPlan({ document, userId: 'u' });
  expect([await replaceableFor('operator'), await replaceableFor('viewer')]).toEqual([planId, null]);
  await createPlan({ document, userId: 'u' });
  expect(await replaceableFor('operator')).toBeNull();
}, 120_000);
