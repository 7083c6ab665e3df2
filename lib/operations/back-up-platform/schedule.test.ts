import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { createBackupSettings } from '@/lib/recovery/settings';
import { goldenInput } from '@/lib/runbook/testing';
import { stopQueue } from '@/lib/runs/worker/queue';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { backupOverview } from './overview';
import { preparePlatformBackup } from './prepare';
import { repeatInterruptedBackups } from './repeat-interrupted';
import { backupSchedule, scheduleBackupsForNewCluster } from './schedule';
import { sampleBackupRunbook } from './testing/samples';

const { plan } = goldenInput('rainbond-three-hosts');
const user = { id: 'test' };
let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
}, 300_000);
afterAll(() => stopQueue().then(database.close), 60_000);

/** Creates a plan with runs from an hour ago. @param runs oldest first */
async function planWith(...runs: { kind: string; state: string; interruptedBy?: number }[]): Promise<string> {
  const { planId } = await createPlan({ document: plan, userId: user.id });
  const runbook = JSON.parse(
    JSON.stringify({ ...sampleBackupRunbook(plan), watch: { kubeconfigOutput: 'admin', namespaces: [] } }),
  );
  const common = {
    planId,
    planRevision: 1,
    runbook,
    runbookSha256: '',
    createdBy: user.id,
    finishedAt: new Date(Date.now() - 3_600_000),
  };
  await database.db.run.createMany({ data: runs.map((run, index) => ({ ...common, ...run, number: index + 1 })) });
  return planId;
}

test('downloading the recovery key before the install doesn’t prevent the default schedule', async () => {
  const planId = await planWith();
  await createBackupSettings(planId, plan.name);
  await scheduleBackupsForNewCluster(planId, plan, user);
  expect((await backupSchedule.read(planId))?.settings.every).toBe('day');
}, 120_000);

test('the backup overview warns about a paused schedule', async () => {
  const planId = await planWith();
  await database.db.pausedSchedule.create({ data: { planId, name: 'platform-backups', settings: {} } });
  expect((await backupOverview(planId)).warning).toEqual({ kind: 'paused' });
}, 120_000);

test('an interrupted backup is repeated once after the repair ends', async () => {
  const cancelled = { kind: 'back-up-platform', state: 'cancelled' };
  const interrupted = { ...cancelled, interruptedBy: 2 };
  const repair = { kind: 'remove-host', state: 'succeeded' };
  const due = await planWith(interrupted, repair);
  await planWith(cancelled, repair);
  await planWith(interrupted, { ...repair, state: 'running' });
  await planWith(interrupted, { ...repair, kind: 'reset' });
  await planWith(interrupted, repair, { ...cancelled, state: 'succeeded' });
  const start = vi.fn(async () => null);
  await repeatInterruptedBackups(start);
  expect(start.mock.calls).toEqual([[due, 'back-up-platform', { host: '', newest: '2' }, user]]);
}, 120_000);

test('no backup starts during an unfinished restore', async () => {
  const planId = await planWith({ kind: 'install', state: 'succeeded' }, { kind: 'restore-platform', state: 'failed' });
  const { id: runId } = await database.db.run.findFirstOrThrow({ where: { planId, kind: 'install' } });
  await database.db.runValue.create({ data: { runId, key: 'output:admin', sealed: '', secret: true } });
  expect(await preparePlatformBackup(planId, { host: 'node-1' })).toMatchObject({
    runbook: null,
    why: { code: 'restoring' },
  });
}, 120_000);
