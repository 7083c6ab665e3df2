import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { afterAll, expect, test, vi } from 'vitest';
import { dumpEndMarker } from '@/lib/runbook/kept-data';
import { stopQueue } from '@/lib/runs/worker/queue';
import { makeBackup } from '@/lib/store/backup/make-backup';
import { restoreBackup } from '@/lib/store/backup/restore-backup';
import { listCredentials } from '@/lib/store/credentials';
import { listDeletedPlans } from '@/lib/store/deleted-plans';
import { findMasterKey, masterKey } from '@/lib/store/master-key';
import { endPassiveMode, isPassive } from '@/lib/store/passive';
import { deletePlan, getPlan } from '@/lib/store/plans';
import { inspectSnapshots, openSnapshot, recordIds, removeSnapshot, snapshotsFolder } from '@/lib/store/snapshots';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { plansWithPausedSchedules, resumeSchedulesOf, schedulesOf, startSchedules } from '../schedules/schedules';
import { retrieveSnapshotCopy } from './copies/bring-back';
import { copiesOf, copySchedule } from './copies/schedule';
import { snapshotsOf } from './snapshots-of';

// These tests run in order and share state.
vi.setConfig({ testTimeout: 300_000, hookTimeout: 60_000 });

/** A backup and two snapshots written by commit a7ff5b2f. Their secrets and data are made up. */
const sample = path.resolve('lib/operations/snapshots/samples');
const [planId = ''] = readdirSync(`${sample}/snapshots`);
const ids = recordIds(readdirSync(`${sample}/snapshots/${planId}`));
const home = mkdtempSync(path.join(tmpdir(), 'slipway-new-machine-'));
const user = { id: 'u' };
let database: TestDatabase;

const restore = (file: string, fileKey?: Buffer) =>
  restoreBackup({
    url: database.url,
    file,
    fileKey,
    findKey: findMasterKey,
    key: masterKey,
    beforeReplacing: async () => {},
  });

/** Restores into an empty database and data folder, which generates a new master key. */
async function restoreOnNewMachine(file: string) {
  await stopQueue();
  await database?.close();
  vi.stubEnv('SLIPWAY_MASTER_KEY', undefined);
  vi.stubEnv('SLIPWAY_DATA', mkdtempSync(path.join(home, 'data-')));
  database = await testDatabase();
  const restored = await restore(file);
  // Create the queues, then stop the workers so that they don't connect to the sample's addresses.
  await (await startSchedules()).stop();
  await stopQueue();
  return restored;
}
afterAll(async () => {
  await stopQueue();
  await database.close();
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

async function expectSnapshotsToOpen() {
  const contents: Record<string, string> = {};
  for (const { id, of } of (await inspectSnapshots(planId)).snapshots) {
    const bytes = await buffer((await openSnapshot(planId, id)) ?? expect.fail(id));
    contents[of] = String(of === 'etcd' ? bytes.subarray(0, -32) : gunzipSync(bytes));
  }
  expect(contents).toEqual({ etcd: 'etcd data', mysql: `CREATE DATABASE console;\n${dumpEndMarker}\n` });
}

async function expectSchedulesToResume() {
  expect(await plansWithPausedSchedules()).toEqual([{ id: planId, name: 'prod' }]);
  expect(await snapshotsOf(planId, 'etcd')).toMatchObject({ schedule: null, trouble: { kind: 'paused' } });
  expect((await copiesOf(planId)).trouble?.problem.code).toBe('schedule-paused');
  expect(await resumeSchedulesOf(planId, user)).toBe(4);
  expect(await endPassiveMode()).toBe(true);
  expect(await plansWithPausedSchedules()).toEqual([]);
  expect(await snapshotsOf(planId, 'etcd')).toMatchObject({ schedule: { keep: 7 }, trouble: null });
  expect((await snapshotsOf(planId, 'mysql')).schedule).toMatchObject({ keep: 3 });
  expect(await schedulesOf(planId)).toMatchObject({
    'renew-certificates': { schedule: { hour: 3, zone: 'Asia/Shanghai' } },
    'try-etcd-restore': { schedule: null },
  });
}

test('a backup from an earlier release restores its snapshots and schedules on a new machine', async () => {
  expect(await restoreOnNewMachine(`${sample}/backup.slipway`)).toMatchObject({ pausedSchedules: 4 });
  cpSync(`${sample}/snapshots`, snapshotsFolder(), { recursive: true });
  await expectSnapshotsToOpen();
  await expectSchedulesToResume();
  expect((await copiesOf(planId)).place).toMatchObject({ kind: 's3', bucket: 'backups' });
});

test('the restored backup preserves credential uses and over-long text', async () => {
  const uses = Object.fromEntries((await listCredentials()).map(({ name, services }) => [name, services]));
  expect(uses).toEqual({ shared: ['database', 'ssh'], jump: ['ssh'], mirror: ['registry'], s3: ['s3'], unused: [] });
  expect((await getPlan(planId)).document.database).toMatchObject({ declared: 'x'.repeat(10_000) });
});

test('after a second migration, copies are retrieved with the first machine’s key', async () => {
  await copySchedule.save(planId, { kind: 'folder', path: home }, user);
  const copying = await copySchedule.start();
  await expect.poll(async () => (await copiesOf(planId)).last?.copied, { timeout: 60_000 }).toHaveLength(2);
  await copying.stop();
  const file = path.join(home, 'second.slipway');
  await makeBackup({ url: database.url, file, key: masterKey(), withKey: true });
  await restoreOnNewMachine(file);
  await expectSchedulesToResume();
  for (const id of ids) await retrieveSnapshotCopy(planId, id);
  await expectSnapshotsToOpen();
  // On the same machine, active schedules stay active.
  expect(await restore(file)).toMatchObject({ pausedSchedules: 0, passive: false });
});

test('snapshots outlive their plan and the restore of an unrelated backup, until they are deleted', async () => {
  expect(await listDeletedPlans()).toEqual([]);
  await deletePlan(planId);
  await restore(path.resolve('lib/runs/samples/data-0.1.0.slipway'), Buffer.alloc(32, 1));
  expect(await isPassive()).toBe(true);
  expect(await listDeletedPlans()).toMatchObject([{ planId, snapshots: [{ of: 'mysql' }, { of: 'etcd' }] }]);
  await expectSnapshotsToOpen();
  for (const id of ids) await removeSnapshot(planId, id);
  expect(await listDeletedPlans()).toEqual([]);
});
