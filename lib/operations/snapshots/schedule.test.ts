import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { queue, stopQueue } from '@/lib/runs/worker/queue';
import { migrate } from '@/lib/store/migrate';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { startSchedules } from '../schedules/schedules';
import { snapshotSchedules } from './schedule';

let database: TestDatabase;
let older: string;
beforeAll(async () => {
  database = await testDatabase();
  older = await mkdtemp(path.join(tmpdir(), 'slipway-older-'));
  await cp('prisma/migrations', older, { recursive: true });
  await rm(path.join(older, '20261224213000_snapshot_schedules'), { recursive: true });
});
afterAll(async () => {
  await stopQueue();
  await rm(older, { recursive: true });
  await database.close();
});

/** Rows as the first releases stored them. */
async function store(key: string, data: object): Promise<void> {
  await database.pool.query(
    `INSERT INTO pgboss.schedule (name, key, cron, timezone, data, options) VALUES ('snapshot', $1, '0 3 * * *', 'Asia/Shanghai', $2, $3)`,
    [key, data, { tz: 'Asia/Shanghai', key, missed: 'once' }],
  );
}
const daily = { hour: 3, keep: 7, zone: 'Asia/Shanghai', every: 'day', weekday: 1 };

test('migrates schedules and waiting snapshot jobs from earlier releases', async () => {
  await database.pool.query('DROP SCHEMA public CASCADE; CREATE SCHEMA public');
  await migrate(database.url, older);
  const jobs = await queue(database.url);
  await jobs.createQueue('snapshot', { retryLimit: 72, retryDelay: 300, expireInSeconds: 600 });
  const since = 1798147399572;
  await store('first', { by: 'ada', since, planId: 'first', schedule: daily });
  await store('both', { by: 'ada', of: 'etcd', since, planId: 'both', schedule: daily });
  await store('both.mysql', { by: 'eve', of: 'mysql', since, planId: 'both', schedule: { ...daily, keep: 3 } });
  const waiting = await jobs.send('snapshot', { by: 'eve', of: 'mysql', since, planId: 'both', schedule: daily });

  expect(await migrate(database.url)).toEqual(['20261224213000_snapshot_schedules']);
  const { etcd, mysql } = snapshotSchedules;
  expect(await etcd.read('first')).toEqual({ planId: 'first', by: 'ada', since, settings: daily });
  expect(await etcd.read('both')).toEqual({ planId: 'both', by: 'ada', since, settings: daily });
  expect(await mysql.read('both')).toEqual({ planId: 'both', by: 'eve', since, settings: { ...daily, keep: 3 } });
  expect(await mysql.read('first')).toBeNull();
  await etcd.save('first', null, { id: 'ada' });
  expect(await etcd.read('first')).toBeNull();

  // The plan no longer exists, so the waiting job deletes the schedule.
  const working = await startSchedules();
  await expect.poll(() => mysql.read('both'), { timeout: 20_000 }).toBeNull();
  await working.stop();
  expect(await jobs.findJobs('mysql-snapshots', { id: waiting ?? '' })).toHaveLength(1);
  expect(await jobs.getSchedules()).toMatchObject([{ name: 'etcd-snapshots', key: 'both', cron: '0 3 * * *' }]);
}, 60_000);
