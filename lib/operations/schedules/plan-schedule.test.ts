import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { queue, stopQueue } from '@/lib/runs/worker/queue';
import { restoreBackup } from '@/lib/store/backup/restore-backup';
import { isPassive } from '@/lib/store/passive';
import { testDatabase } from '@/lib/store/testing';
import { PlanSchedule } from './plan-schedule';

test('a passive copy runs a paused schedule only after that schedule is resumed', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'slipway-schedule-'));
  vi.stubEnv('SLIPWAY_DATA', folder);
  const database = await testDatabase();
  onTestFinished(async () => {
    await stopQueue();
    await database.close();
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  }, 60_000);
  const key = () => Buffer.alloc(32, 1);
  const file = 'lib/runs/samples/data-0.1.0.slipway';
  await restoreBackup({ url: database.url, file, key, findKey: key, beforeReplacing: async () => {} });

  const { id: planId } = await database.db.plan.findFirstOrThrow();
  const work = vi.fn(async () => undefined);
  const name = 'sample';
  const schedule = new PlanSchedule({
    name,
    settings: z.object({}),
    due: () => ({ cron: '0 0 29 2 *', zone: 'UTC' }),
    work,
  });
  await database.db.pausedSchedule.create({ data: { planId, name, settings: {} } });
  await schedule.start();
  async function runDueJob() {
    const id = await (await queue(database.url)).send(name, { planId, by: 'u' });
    const job = async () => (await database.pool.query('SELECT state FROM pgboss.job WHERE id = $1', [id])).rows;
    await expect.poll(job, { timeout: 120_000 }).toEqual([{ state: 'completed' }]);
  }

  await runDueJob();
  expect(work).not.toHaveBeenCalled();
  await schedule.resume(planId, { id: 'u' });
  await runDueJob();
  expect(work).toHaveBeenCalledOnce();
  expect(await isPassive()).toBe(true);
}, 600_000);
