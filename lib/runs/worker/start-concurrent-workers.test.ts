import { setTimeout as sleep } from 'node:timers/promises';
import type { PgBoss } from 'pg-boss';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { preflightQueue, startQueue } from './queue';
import { startConcurrentWorkers } from './start-concurrent-workers';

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

test('limits concurrent jobs, and starts the next when one finishes', async () => {
  const begun: number[] = [];
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  const stop = await startConcurrentWorkers<{ number: number }>(boss, preflightQueue, 3, async ({ data }) => {
    begun.push(data.number);
    await ended;
  });
  for (const number of [1, 2, 3, 4]) await boss.send(preflightQueue, { number });
  await expect.poll(() => begun.toSorted()).toEqual([1, 2, 3]);
  end();
  await expect.poll(() => begun.toSorted()).toEqual([1, 2, 3, 4]);
  await stop();
});

test('retries an abandoned job without waiting for a notification', async () => {
  let tries = 0;
  const stop = await startConcurrentWorkers(boss, preflightQueue, 2, async () => {
    tries += 1;
    if (tries === 1) throw new Error('Slipway is stopping');
  });
  await boss.send(preflightQueue, {});
  await expect.poll(() => tries, { timeout: 10_000 }).toBe(2);
  await stop();
});

test('polls about once per second when idle, regardless of concurrency', async () => {
  const asked = vi.spyOn(boss.getDb(), 'executeSql');
  const stop = await startConcurrentWorkers(boss, preflightQueue, 20, async () => {});
  // Each worker queries once at startup.
  await sleep(1_000);
  asked.mockClear();
  await sleep(3_000);
  const forJobs = asked.mock.calls.filter(([text]) => /^SELECT 1 FROM pgboss|^\s*WITH\s+next AS/.test(text));
  expect(forJobs.length).toBeGreaterThan(0);
  expect(forJobs.length).toBeLessThanOrEqual(4);
  await stop();
});
