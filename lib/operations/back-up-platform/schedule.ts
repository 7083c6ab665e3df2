import { ActionFailure } from '@/lib/auth/action-failure';
import { toCronExpression } from '@/lib/backups/schedule';
import { loadInstalledState } from '@/lib/cluster/installed';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import type { Plan } from '@/lib/plan/schema';
import { checkBackups } from '@/lib/recovery/plan-repository';
import { backupSettings, createBackupSettings } from '@/lib/recovery/settings';
import { locationOf } from '@/lib/recovery/target';
import { runUsingTarget } from '@/lib/recovery/target-users';
import { db } from '@/lib/store/db';
import { PlanSchedule } from '../schedules/plan-schedule';
import { snapshotSchedule } from '../snapshots/form';
import { startScheduledOperation } from '../start-scheduled-operation';
import { dueSubset } from './due-subset';
import { backupQueue } from './retention';

export const backupSchedule = new PlanSchedule({
  name: backupQueue,
  settings: snapshotSchedule,
  due: (settings) => ({ cron: toCronExpression(settings), zone: settings.zone }),
  work: async ({ planId, by }): Promise<undefined> => {
    if (!(await loadInstalledState(planId))) return;
    const started = await startScheduledOperation(planId, 'back-up-platform', { host: '' }, { id: by });
    if (!started) throw new ActionFailure('backup-not-started');
  },
});

export const checkSettings = snapshotSchedule.omit({ keep: true });

export const checkSchedule = new PlanSchedule({
  name: 'backup-checks',
  settings: checkSettings,
  due: (settings) => ({ cron: toCronExpression(settings), zone: settings.zone }),
  retries: { limit: 23, seconds: 3600 },
  deadlineSeconds: 23 * 3600,
  work: async ({ planId, settings, hurried }): Promise<undefined> => {
    const target = (await backupSettings(planId))?.target;
    if (!target) return;
    // A check would compete with a running backup for bandwidth.
    const backup = !hurried && (await runUsingTarget(locationOf(target), ['back-up-platform']));
    if (backup) throw new ActionFailure('backup-busy', backup);
    const subset = dueSubset(settings.every, (await backupSchedule.read(planId))?.settings, Date.now());
    const { problem } = await checkBackups(planId, hurried ? undefined : subset);
    if (problem && problem.code !== 'backup-damaged') throw new ActionFailure(problem.code, problem.values);
  },
});

const zone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Prevents an install from setting the default schedule. Returns false if nothing changed. */
export async function markScheduleDecided(planId: string): Promise<boolean> {
  const where = { planId, scheduleDecided: false, rehearsal: false };
  return (await db().backupSettings.updateMany({ where, data: { scheduleDecided: true } })).count > 0;
}

/** Schedules daily backups and integrity checks, unless the plan already has those schedules. */
export async function startDefaultSchedules(planId: string, user: { id: string }): Promise<void> {
  await markScheduleDecided(planId);
  if (!(await backupSchedule.read(planId)))
    await backupSchedule.save(planId, { every: 'day', weekday: 0, hour: 2, zone: zone(), keep: 7 }, user);
  if (!(await checkSchedule.read(planId)))
    await checkSchedule.save(planId, { every: 'day', weekday: 0, hour: 5, zone: zone() }, user);
}

/**
 * Sets the default schedules before an install, unless the cluster exists or the user has already chosen a schedule.
 */
export async function scheduleBackupsForNewCluster(planId: string, plan: Plan, user: { id: string }): Promise<void> {
  if (!isKubeadmCluster(plan) || (await loadInstalledState(planId))) return;
  await createBackupSettings(planId, plan.name);
  if (await markScheduleDecided(planId)) await startDefaultSchedules(planId, user);
}
