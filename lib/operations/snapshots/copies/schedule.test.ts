import { createHash, randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import { stopQueue } from '@/lib/runs/worker/queue';
import { seal } from '@/lib/store/seal';
import { listSnapshots, newSnapshot, removeSnapshot } from '@/lib/store/snapshots';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { retrieveSnapshotCopy } from './bring-back';
import type { CopyDestination } from './place';
import { copiesOf, copySchedule } from './schedule';
import { TestS3 } from './testing/s3';

const planId = randomUUID();
let database: TestDatabase;
let folder: string;
let s3: TestS3;
let working: { stop: () => Promise<void> };
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'slipway-copies-'));
  vi.stubEnv('SLIPWAY_DATA', folder);
  vi.stubEnv('SLIPWAY_MASTER_KEY', Buffer.alloc(32, 1).toString('base64'));
  vi.stubEnv('no_proxy', '*');
  database = await testDatabase();
  s3 = await TestS3.open();
  working = await copySchedule.start();
  await database.pool.query(`INSERT INTO plan (id, name, updated_at, updated_by) VALUES ($1, 'p', now(), 'test')`, [
    planId,
  ]);
  await database.pool.query(
    `INSERT INTO plan_revision (plan_id, number, document, created_by) VALUES ($1, 1, $2, 'test')`,
    [planId, JSON.stringify(samplePlan())],
  );
  const sealed = seal(JSON.stringify({ kind: 'password', password: s3.secretKey }));
  await database.db.credential.create({ data: { id: 'key', name: 'key', kind: 'password', sealed } });
}, 60_000);
afterAll(async () => {
  await working.stop();
  await stopQueue();
  s3.close();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
  await database.close();
});

test('copies run on schedule, and a failure is reported without secrets until the next success', async () => {
  const content = Buffer.alloc(5000, 7);
  const arriving = await newSnapshot(planId, 'etcd');
  await arriving.write(Buffer.concat([content, createHash('sha256').update(content).digest()]));
  const { id } = await arriving.end({ scheduled: true, about: {} });
  const place: CopyDestination = {
    ...{ kind: 's3', endpoint: s3.endpoint, region: s3.region, bucket: s3.bucket, prefix: '' },
    ...{ accessKey: s3.accessKey, credential: 'key', pathStyle: true },
  };
  expect(await copiesOf(planId)).toEqual({ place: null, last: null, trouble: null });
  s3.refuse = { status: 403, code: 'AccessDenied' };
  await copySchedule.save(planId, place, { id: 'ada' });
  await copySchedule.hurry(planId);
  const code = async () => (await copiesOf(planId)).trouble?.problem.code ?? null;
  await expect.poll(code, { timeout: 20_000 }).toBe('copies-denied');
  expect(await listSnapshots(planId, 'etcd')).toHaveLength(1);

  s3.refuse = null;
  await copySchedule.hurry(planId);
  await expect.poll(async () => (await copiesOf(planId)).last?.copied, { timeout: 20_000 }).toEqual([id]);
  expect(await copiesOf(planId)).toMatchObject({ place, trouble: null });
  const { rows } = await database.pool.query(
    `SELECT data::text || coalesce(output::text, '') AS text FROM pgboss.job UNION ALL SELECT data::text FROM pgboss.schedule`,
  );
  expect(rows.length).toBeGreaterThan(2);
  expect(rows.map(({ text }) => text).join()).not.toContain(s3.secretKey);

  await removeSnapshot(planId, id);
  await retrieveSnapshotCopy(planId, id);
  expect((await listSnapshots(planId, 'etcd')).map((each) => each.id)).toEqual([id]);
  vi.stubEnv('SLIPWAY_MASTER_KEY', Buffer.alloc(32, 2).toString('base64'));
  await removeSnapshot(planId, id);
  await expect(retrieveSnapshotCopy(planId, id)).rejects.toMatchObject({ code: expect.stringMatching(/^copies-/) });
  expect(await listSnapshots(planId, 'etcd')).toEqual([]);
}, 60_000);
