import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { queue, stopQueue } from '@/lib/runs/worker/queue';
import { findBackup, listBackups } from '@/lib/store/backup/kept-backups';
import { checkBackupFile } from '@/lib/store/backup/read-file';
import { writeBackupFile } from '@/lib/store/backup/write-file';
import { seal } from '@/lib/store/seal';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import type { BackupSchedule } from './schedule';
import { backupHistory, backupState, queueManualBackup, readSchedule, saveSchedule, startBackups } from './worker';

const key = Buffer.alloc(32, 1);
let database: TestDatabase;
let folder: string;
let backups: { stop: () => Promise<void> };
const own = () => path.join(folder, 'data/backups');
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'slipway-backups-'));
  vi.stubEnv('SLIPWAY_DATA', path.join(folder, 'data'));
  vi.stubEnv('SLIPWAY_MASTER_KEY', key.toString('base64'));
  database = await testDatabase();
  await database.db.user.create({ data: { id: 'u', name: 'Ada', email: 'a@b.example' } });
  await database.db.credential.create({ data: { name: 'ops', kind: 'password', sealed: seal('s3cret', key) } });
  backups = await startBackups();
}, 60_000);
afterAll(async () => {
  await backups.stop();
  await stopQueue();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
  await database.close();
});

/** Waits for a backup result newer than `before`. */
async function nextResult(before: number) {
  await expect.poll(async () => (await backupState()).last?.at ?? 0, { timeout: 30_000 }).toBeGreaterThan(before);
  return (await backupState()).last;
}

const daily: BackupSchedule = {
  ...{ every: 'day', weekday: 0, hour: 3, zone: 'Asia/Shanghai', keep: 2, folder: '', withKey: false },
};

/** Enqueues the scheduled job, as pg-boss does when it is due. */
async function due(): Promise<void> {
  const boss = await queue(database.url);
  const [schedule] = await boss.getSchedules('backup');
  await boss.send('backup', schedule?.data);
}

test('a manual backup includes the master key if the user requests it', async () => {
  expect(await backupState()).toEqual({ running: null, last: null });
  expect(await queueManualBackup(true)).toBe(true);
  expect(await queueManualBackup(true)).toBe(false);
  const made = await nextResult(0);
  expect(made).toMatchObject({ scheduled: false, bytes: expect.any(Number) });
  const [kept] = await listBackups([own()]);
  expect(kept).toMatchObject({ occasion: 'by-hand', withKey: true, name: made && 'name' in made && made.name });
  const file = await findBackup(kept?.name ?? '', [folder, own()]);
  expect(await checkBackupFile(file ?? '')).toMatchObject({ masterKey: key.toString('base64') });
  expect(await findBackup('../master.key', [own()])).toBeNull();
}, 60_000);

test('applies the retention limit without deleting another instance’s backups', async () => {
  expect(await readSchedule()).toBeNull();
  const shared = path.join(folder, 'shared');
  mkdirSync(shared);
  await saveSchedule({ ...daily, folder: shared });
  expect(await readSchedule()).toEqual({ ...daily, folder: shared });
  const half = 'scheduled-2026-01-01T00-00-00-000Z.slipway.0a1b2c3d.part';
  writeFileSync(path.join(shared, half), 'half');
  const foreign = 'scheduled-2026-01-01T00-00-00-000Z.slipway';
  const about = { slipway: 'backup', format: 1, version: '0.1.0', madeAt: '2026-01-01T00:00:00.000Z' } as const;
  await writeBackupFile(
    path.join(shared, foreign),
    { ...about, migrations: [], masterKeyId: 'ffffffff', masterKey: null },
    (async function* () {})(),
  );
  let last = (await backupState()).last?.at ?? 0;
  for (let n = 0; n < 4; n++) {
    await due();
    last = (await nextResult(last))?.at ?? 0;
  }
  const kept = await listBackups([shared]);
  expect(kept).toHaveLength(3);
  expect(kept[2]).toMatchObject({ name: foreign, withKey: false });
  expect(readdirSync(shared)).toHaveLength(3);

  await saveSchedule(null);
  expect(await readSchedule()).toBeNull();
}, 90_000);

test('reports a missing backup folder', async () => {
  await saveSchedule({ ...daily, folder: path.join(folder, 'not-mounted') });
  await due();
  const result = await nextResult((await backupState()).last?.at ?? 0);
  expect(result).toMatchObject({ scheduled: true, problem: { code: 'no-folder' } });
  const { problem, succeededAt, schedule } = await backupHistory();
  expect([problem?.code, schedule?.every]).toEqual(['no-folder', 'day']);
  expect(succeededAt).toBeGreaterThan(0);
  expect(schedule?.since).toBeGreaterThanOrEqual(succeededAt);
  await saveSchedule(null);
}, 60_000);
