import { mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { stopQueue } from '@/lib/runs/worker/queue';
import { makeBackup } from '@/lib/store/backup/make-backup';
import { openBackupFile } from '@/lib/store/backup/read-file';
import { writeBackupFile } from '@/lib/store/backup/write-file';
import { keyId, seal, unseal } from '@/lib/store/seal';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { buildRestorePreview } from './offer';
import { receiveBackup } from './receive';
import { lastRestore, recentRestore, startRestore } from './restore';
import { restoreProblemOf } from './restore-problem';
import { finalizeInterruptedRestore, readRecord, writeRestoreRecord } from './restore-record';
import { registerWorkerPause, restoreProgress } from './restoring';
import { startBackups } from './worker';

const key = Buffer.alloc(32, 1);
const otherKey = Buffer.alloc(32, 2);
let database: TestDatabase;
let folder: string;
let file: string;
const pauses: string[] = [];
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'slipway-restore-'));
  vi.stubEnv('SLIPWAY_DATA', folder);
  vi.stubEnv('SLIPWAY_MASTER_KEY', key.toString('base64'));
  database = await testDatabase();
  // Create the job queue's tables.
  await (await startBackups()).stop();
  registerWorkerPause(async () => {
    pauses.push('paused');
    return () => pauses.push('resumed');
  });
}, 60_000);
afterAll(async () => {
  await stopQueue();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
  await database.close();
});

const query = async (sql: string, values?: unknown[]) => (await database.pool.query(sql, values)).rows;
const people = async () => (await query('SELECT name FROM "user" ORDER BY name')).map(({ name }) => name);

/** The backup contains the user Ada; the current database contains Eve. */
beforeEach(async () => {
  pauses.length = 0;
  file = path.join(folder, `${Math.random()}.slipway`);
  await query('TRUNCATE "user", plan, credential, audit_event, log_line CASCADE');
  const { db } = database;
  await db.user.create({ data: { id: 'a', name: 'Ada', email: 'a@b.example' } });
  await db.user.create({ data: { id: 'x', name: 'Gone', email: 'x@b.example', removedAt: new Date() } });
  await db.credential.create({ data: { name: 'ops', kind: 'password', sealed: seal('s3cret', key) } });
  await db.plan.create({ data: { id: 'p', name: 'prod', updatedBy: 'a' } });
  await makeBackup({ url: database.url, file, key, withKey: true });
  await query(`DELETE FROM "user"; DELETE FROM credential`);
  await db.user.create({ data: { id: 'e', name: 'Eve', email: 'e@b.example' } });
});

const addRun = (state: string) =>
  query(
    `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, created_by, state)
     VALUES ('r', 'p', 1, 1, 'install', '{}', '', 'e', $1)`,
    [state],
  );

const eve = { id: 'e', name: 'Eve' };

async function restore(more: Partial<Parameters<typeof startRestore>[0]> = {}) {
  const offer = await buildRestorePreview('x.slipway', file);
  const ticket = await startRestore({ file, offer, withoutSecrets: false, by: eve, ...more });
  if (ticket === null) throw new Error('another one is at work');
  return ticket;
}
async function ended(ticket: string) {
  await expect.poll(restoreProgress, { timeout: 120_000 }).toBeNull();
  return lastRestore(ticket);
}

test('previews a backup’s contents and the data that it replaces', async () => {
  expect(await buildRestorePreview('x.slipway', file)).toMatchObject({
    holds: { people: 1, plans: 1, runs: 0, credentials: 1 },
    today: { people: 1, plans: 1, runs: 0, credentials: 0 },
    ...{ unfinishedRuns: 0, secrets: 'openable', runsUnderWay: [] },
  });
  // Older backups have no content counts in their header.
  const { header, tables } = await openBackupFile(file);
  const { holds: _, ...older } = header;
  const old = path.join(folder, 'old.slipway');
  await writeBackupFile(old, older, tables);
  expect(await buildRestorePreview('old', old)).toMatchObject({
    holds: { people: 1, plans: 1, runs: 0, credentials: 1 },
  });
  await query('DELETE FROM credential');
  await query(`INSERT INTO credential (id, name, kind, sealed, updated_at) VALUES ('c', 'c', 'password', $1, now())`, [
    seal('s3cret', otherKey),
  ]);
  const foreign = path.join(folder, 'foreign.slipway');
  await makeBackup({ url: database.url, file: foreign, key: otherKey, withKey: false });
  expect(await buildRestorePreview('foreign', foreign)).toMatchObject({ secrets: 'other-key', keyId: keyId(otherKey) });
});

test('pauses workers, backs up the current data and replaces it', async () => {
  const ticket = await restore();
  expect(restoreProgress()).not.toBeNull();
  expect(
    await startRestore({ file, offer: await buildRestorePreview('x', file), withoutSecrets: false, by: eve }),
  ).toBeNull();
  const done = await ended(ticket);
  expect(done).toMatchObject({ ended: { problem: null }, kept: expect.stringMatching(/^before-restore-/) });
  expect(done).not.toHaveProperty('ticket');
  expect(readdirSync(path.join(folder, 'backups'))).toContain(done?.kept);
  expect(await people()).toEqual(['Ada', 'Gone']);
  const [credential] = await query('SELECT sealed FROM credential');
  expect(unseal(credential.sealed, key)).toBe('s3cret');
  expect(await query('SELECT user_id, action, data FROM audit_event')).toEqual([
    { user_id: null, action: 'backup.restore', data: { name: 'x.slipway', by: 'Eve' } },
  ]);
  expect(pauses).toEqual(['paused', 'resumed']);
  expect(readFileSync(path.join(folder, 'restore.json'), 'utf8')).not.toContain(ticket);
  expect(await lastRestore('another')).toBeNull();
  expect(await recentRestore()).toEqual(done);
  expect(await recentRestore(Date.now() + 25 * 3600 * 1000)).toBeNull();
});

test('a restore fails without changing data if a run has started', async () => {
  await addRun('running');
  expect((await buildRestorePreview('x', file)).runsUnderWay).toEqual([{ planId: 'p', plan: 'prod', number: 1 }]);
  const failed = await ended(await restore());
  expect(failed?.ended?.problem).toEqual({ code: 'restore-runs', values: { count: 1 } });
  expect(await people()).toEqual(['Eve']);
  expect(pauses).toEqual(['paused', 'resumed']);
});

test('rolls back if the database connection is lost', { timeout: 300_000 }, async () => {
  await addRun('succeeded');
  await query(
    `INSERT INTO log_line SELECT 'r', n, now(), 'h', 's', 1, 'out', repeat(md5(n::text), 40) FROM generate_series(1, 15000) n`,
  );
  await makeBackup({ url: database.url, file, key, withKey: true });
  const ticket = await restore();
  const cut = async () =>
    (
      await query(
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
         WHERE application_name = 'slipway restore' AND datname = current_database() AND query LIKE 'COPY %'`,
      )
    ).length;
  await expect.poll(cut, { timeout: 120_000, interval: 5 }).toBe(1);
  const failed = await ended(ticket);
  expect(failed?.ended?.problem?.code).toBe('restore-database-gone');
  expect(await people()).toEqual(['Eve']);
  expect(await query('SELECT count(*)::int AS lines FROM log_line')).toEqual([{ lines: 15000 }]);
});

test('determines an interrupted restore’s outcome from the audit log', async () => {
  await ended(await restore());
  const record = await readRecord();
  if (!record) throw new Error('no record');
  await writeRestoreRecord({ ...record, ended: null });
  await finalizeInterruptedRestore();
  expect((await lastRestore())?.ended?.problem).toBeNull();
  await writeRestoreRecord({ ...record, id: 'another', ended: null });
  await finalizeInterruptedRestore();
  expect((await lastRestore())?.ended?.problem).toEqual({ code: 'restore-interrupted', values: {} });
});

test.each([
  [Object.assign(new Error('no space left on device'), { code: 'ENOSPC' }), 'restore-no-space'],
  [Object.assign(new Error('could not extend file'), { code: '53100' }), 'restore-database-full'],
  [new Error('Connection terminated unexpectedly'), 'restore-database-gone'],
])('maps the error %s to the code %s', (error, code) => {
  expect(restoreProblemOf(error, '/data')).toMatchObject({ code });
});

test('stores an upload only if it is a complete backup', async () => {
  const send = (bytes: Buffer, headOnly = false) =>
    receiveBackup(new Blob([new Uint8Array(bytes)]).stream() as Parameters<typeof receiveBackup>[0], headOnly);
  const bytes = readFileSync(file);
  expect(await send(bytes.subarray(0, bytes.length - 50), true)).toBeNull();
  await expect(send(Buffer.from('apiVersion: v1'), true)).rejects.toMatchObject({ code: 'foreign' });
  await expect(send(bytes.subarray(0, bytes.length - 50))).rejects.toMatchObject({ code: 'cut-off' });
  const name = await send(bytes);
  const uploaded = readdirSync(path.join(folder, 'backups')).filter((each) => each.startsWith('uploaded-'));
  expect(uploaded).toEqual([name]);
  truncateSync(file, 0);
  await expect(buildRestorePreview('x', file)).rejects.toMatchObject({ code: 'cut-off' });
});
