import { ActionFailure } from '@/lib/auth/action-failure';
import { type TimeOfDay, timeOfDay } from '@/lib/backups/schedule';
import { lastRunOf } from '@/lib/runs/runs';
import { db } from '@/lib/store/db';
import { startInterruptedBackupRetries } from '../back-up-platform/repeat-interrupted';
import { backupSchedule, checkSchedule } from '../back-up-platform/schedule';
import { copySchedule } from '../snapshots/copies/schedule';
import { snapshotSchedules } from '../snapshots/schedule';
import { startScheduledOperation } from '../start-scheduled-operation';
import { certificateSchedule } from './certificates';
import type { OperationSchedule, ScheduledOperation, Schedules } from './names';
import { PlanSchedule } from './plan-schedule';

/** Tests monthly that the latest etcd snapshot can be restored. */
const trialSchedule = new PlanSchedule({
  name: 'restore-trial',
  settings: timeOfDay,
  due: ({ hour, zone }) => ({ cron: `0 ${hour} 1 * *`, zone }),
  work: async ({ planId, by }): Promise<undefined> => {
    const started = await startScheduledOperation(planId, 'try-etcd-restore', { snapshot: '', host: '' }, { id: by });
    if (!started) throw new ActionFailure('no-snapshot-to-try');
  },
});

/** Operations that can be scheduled for a chosen hour. */
export const operationSchedules: Record<ScheduledOperation, PlanSchedule<TimeOfDay>> = {
  'renew-certificates': certificateSchedule,
  'try-etcd-restore': trialSchedule,
};

const all = [
  ...Object.values(operationSchedules),
  ...Object.values(snapshotSchedules),
  copySchedule,
  backupSchedule,
  checkSchedule,
];

/** Lists plans whose schedules were paused by a restore, optionally filtered by `planId`. */
export const plansWithPausedSchedules = (planId?: string): Promise<{ id: string; name: string }[]> =>
  db().plan.findMany({
    where: { id: planId, pausedSchedules: { some: {} } },
    select: { id: true, name: true },
    orderBy: { name: 'asc' },
  });

/** Resumes a plan's paused schedules and returns their count. Future runs are attributed to `user`. */
export async function resumeSchedulesOf(planId: string, user: { id: string }): Promise<number> {
  const resumed = await Promise.all(all.map((schedule) => schedule.resume(planId, user)));
  // Refreshes the list of retrievable copies.
  await copySchedule.hurry(planId);
  return resumed.filter(Boolean).length;
}

/** Starts the workers for all schedules. */
export async function startSchedules(): Promise<{ stop: () => Promise<unknown> }> {
  const started = await Promise.all(all.map((schedule) => schedule.start()));
  started.push(startInterruptedBackupRetries());
  return { stop: () => Promise.all(started.map(({ stop }) => stop())) };
}

/** The settings and last result of each scheduled operation. */
export async function schedulesOf(planId: string): Promise<Schedules> {
  const read = Object.entries(operationSchedules).map(
    async ([name, schedule]): Promise<[string, OperationSchedule]> => {
      const scheduled = await schedule.read(planId);
      const last = await lastRunOf(planId, name);
      return [
        name,
        {
          schedule: scheduled?.settings ?? null,
          last: last ? { number: last.number, state: last.state, at: last.finishedAt ?? 0 } : null,
          trouble: await (scheduled ? schedule.trouble(scheduled) : schedule.pauseTrouble(planId)),
        },
      ];
    },
  );
  return Object.fromEntries(await Promise.all(read)) as Schedules;
}
