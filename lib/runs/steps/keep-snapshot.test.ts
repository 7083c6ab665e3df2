import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { listSnapshots } from '@/lib/store/snapshots';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { HostFailure } from '../ports/hosts-port';
import { TestRun } from '../testing';
import { fakeRunbook } from '../testing/fake-runbook';
import { attemptsOf } from '../worker/attempt-row';

let database: TestDatabase;
let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'slipway-keep-'));
  vi.stubEnv('SLIPWAY_DATA', folder);
  vi.stubEnv('SLIPWAY_MASTER_KEY', Buffer.alloc(32, 1).toString('base64'));
  database = await testDatabase();
}, 120_000);
afterAll(async () => {
  await database.close();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const content = Buffer.alloc(100_000, 7);
const snapshot = Buffer.concat([content, createHash('sha256').update(content).digest()]);

async function runWith(printed: Buffer, newest: number | null = null) {
  const run = new TestRun(database.pool);
  run.hosts.contents.set('snapshot', printed);
  run.hosts.scripts.set('read revision', { stdout: '41\n' });
  const outputs = [{ id: 'revision', read: 'read revision', secret: false }];
  return run.create(fakeRunbook([{ id: 'a', outputs, keeps: { read: 'snapshot', deadlineSeconds: 60, newest } }]));
}

test('stores one snapshot with its metadata despite a lost connection', async () => {
  const run = await runWith(snapshot, 3);
  let broken = false;
  run.hosts.on = (point) => {
    if (point !== 'data' || broken) return;
    broken = true;
    throw new HostFailure('connection-lost', true, 'the cable was pulled');
  };
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(broken).toBe(true);
  expect(await listSnapshots(run.planId, 'etcd')).toMatchObject([
    { bytes: snapshot.length, scheduled: true, about: { revision: '41' } },
  ]);
});

test('a truncated snapshot fails the step and is not stored', async () => {
  const run = await runWith(snapshot.subarray(0, 50_000));
  expect(await run.drive()).toMatchObject({ state: 'failed' });
  const [attempt] = await attemptsOf(database.pool, run.runId);
  expect(attempt?.error).toMatchObject({ part: 'output', code: 'damaged' });
  expect(await listSnapshots(run.planId, 'etcd')).toEqual([]);
});
