import { setTimeout as sleep } from 'node:timers/promises';
import type { PgBoss } from 'pg-boss';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { preflightQueue, startQueue } from './queue';
import { workAtOnce } from './work-at-once';

let database: TestDatabase;
let boss: PgBoss;
beforeAll(async () => {
  database = await testDatabase();
  boss = await startQueue(database.url);
});
afterAll(async () => {
  await boss.stop({ graceful: false });
  await database.close();
});

test('so many jobs are worked on at once, and the next one after them', async () => {
  const begun: number[] = [];
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  const stop = await workAtOnce<{ number: number }>(boss, preflightQueue, 3, async ({ data }) => {
    begun.push(data.number);
    await ended;
  });
  for (const number of [1, 2, 3, 4]) await boss.send(preflightQueue, { number });
  await expect.poll(() => begun.toSorted()).toEqual([1, 2, 3]);
  end();
  await expect.poll(() => begun.toSorted()).toEqual([1, 2, 3, 4]);
  await stop();
});

test('a job that was left comes back without a new one to wake its workers', async () => {
  let tries = 0;
  const stop = await workAtOnce(boss, preflightQueue, 2, async () => {
    tries += 1;
    if (tries === 1) throw new Error('Slipway is stopping');
  });
  await boss.send(preflightQueue, {});
  await expect.poll(() => tries, { timeout: 10_000 }).toBe(2);
  await stop();
});

test('without jobs the database is asked about once a second, however many may be worked on', async () => {
  const asked = vi.spyOn(boss.getDb(), 'executeSql');
  const stop = await workAtOnce(boss, preflightQueue, 20, async () => {});
  // Each worker asks once when it begins.
  await sleep(1_000);
  asked.mockClear();
  await sleep(3_000);
  const forJobs = asked.mock.calls.filter(([text]) => /^SELECT 1 FROM pgboss|^\s*WITH\s+next AS/.test(text));
  expect(forJobs.length).toBeGreaterThan(0);
  expect(forJobs.length).toBeLessThanOrEqual(4);
  await stop();
});
