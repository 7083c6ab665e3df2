import { openCluster, type Problem, type ProblemAction } from '@/lib/cluster/health/problem';
import type { Installed } from '@/lib/cluster/installed';
import { backUpPlatform } from '@/lib/operations/back-up-platform/operation';
import { backupOverview } from '@/lib/operations/back-up-platform/overview';
import { addressOf } from '@/lib/operations/operation';
import { operationOf, operations } from '@/lib/operations/registry';
import { scheduledOperations, scheduledRunFailed } from '@/lib/operations/schedules/names';
import { schedulesOf } from '@/lib/operations/schedules/schedules';
import { copiesOf } from '@/lib/operations/snapshots/copies/schedule';
import { snapshotOperations } from '@/lib/operations/snapshots/operations-of';
import { allSnapshotsOf } from '@/lib/operations/snapshots/snapshots-of';
import { backupSettings } from '@/lib/recovery/settings';
import { activityOf } from './last-runs';
import { volumeBackupProblems } from './volume-backups';

/** A failed run that isn't retried is reported for a week. */
const failedForMs = 7 * 86_400_000;

const warning = { severity: 'warning', holdSeconds: 0 } as const;
const runLink = (planId: string, number: number): ProblemAction => ({
  name: 'run',
  href: `/plans/${planId}/runs/${number}`,
});

/**
 * Returns problems with backups, backup copies, scheduled tasks and failed runs, from Slipway's own records. The result
 * is an input to `healthOf`.
 */
export async function loadBackupAndTaskProblems(installed: Installed, now = Date.now()): Promise<Problem[]> {
  const { planId } = installed;
  const [backups, tasks, run] = await Promise.all([
    backupProblems(installed),
    taskProblems(planId),
    runProblems(planId, now),
  ]);
  // A failed scheduled renewal is both a run problem and a task problem, so report it once.
  return [
    ...run,
    ...backups,
    ...(await demotionProblems(installed)),
    ...tasks.filter(({ values }) => !run.some((each) => each.values.operation === values.operation)),
  ];
}

async function runProblems(planId: string, now: number): Promise<Problem[]> {
  const [activity] = await activityOf(planId);
  if (activity?.operation.state !== 'failed') return [];
  const { kind: operation, number, finishedAt } = activity.operation;
  if (!operationOf(operation) || now - (finishedAt ?? 0) > failedForMs) return [];
  const action = runLink(planId, number);
  return [{ id: `run/${number}`, topic: 'run', kind: 'run-failed', ...warning, values: { operation, number }, action }];
}

async function demotionProblems({ planId, demoted = [] }: Installed): Promise<Problem[]> {
  if (demoted.length === 0) return [];
  const name = 'end-maintenance';
  const [activity] = await activityOf(planId);
  // That run restores the priorities after it has ended maintenance mode.
  if (activity?.operation.kind === name && activity.operation.finishedAt === null) return [];
  const kind = 'host-demoted';
  return demoted.map((host) => {
    const action: ProblemAction = { name, href: addressOf(operations[name], planId, { host }) };
    return { id: `${kind}/${host}`, topic: kind, kind, ...warning, values: { host }, action };
  });
}

async function backupProblems(installed: Installed): Promise<Problem[]> {
  const { planId } = installed;
  const [kinds, copies] = await Promise.all([allSnapshotsOf(installed), copiesOf(planId)]);
  const problems = kinds.flatMap(({ of, trouble }): Problem[] => {
    if (!trouble) return [];
    const operation = snapshotOperations[of].takes;
    const number = trouble.kind === 'failed' ? trouble.number : 0;
    const takeOne: ProblemAction = { name: 'back-up', href: addressOf(operations[operation], planId) };
    const action = number
      ? runLink(planId, number)
      : trouble.kind === 'paused'
        ? ({ name: 'plans', href: '/plans' } as const)
        : takeOne;
    return [
      {
        id: `backup/${of}`,
        topic: 'backups',
        kind: 'backup',
        ...warning,
        values: { operation, trouble: trouble.kind, number },
        action,
      },
    ];
  });
  problems.push(...(await platformBackupProblems(planId)));
  if (backUpPlatform.offered(installed)) problems.push(...volumeBackupProblems(planId, await backupSettings(planId)));
  if (!copies.trouble) return problems;
  const values = { found: copies.trouble.problem.code };
  // Failed backup copies are retried every five minutes.
  return [
    ...problems,
    {
      id: 'copies',
      topic: 'backups',
      kind: 'copies',
      severity: 'warning',
      holdSeconds: 900,
      values,
      action: openCluster(planId),
    },
  ];
}

/** Reported only if backups are configured. Without a schedule or target, the cluster page shows a notice instead. */
async function platformBackupProblems(planId: string): Promise<Problem[]> {
  const { warning: found, schedule, target } = await backupOverview(planId);
  if (!found || !(schedule || target || found.kind === 'paused')) return [];
  const tab: ProblemAction = { name: 'back-up', href: `/plans/${planId}/cluster/backups` };
  if (found.kind === 'partial') {
    const values = { count: found.missing.length };
    // Truncate the list to fit in a chat message.
    const missing = found.missing.slice(0, 5).map((part) => ({ ...part, detail: part.detail.slice(0, 120) }));
    return [
      { id: 'backup/partial', topic: 'backups', kind: 'backup-partial', ...warning, values, missing, action: tab },
    ];
  }
  if (!['failed', 'old', 'damaged', 'paused', 'unstarted'].includes(found.kind) || 'awaited' in found) return [];
  const operation = 'back-up-platform';
  const number = found.kind === 'failed' ? found.number : 0;
  const action: ProblemAction = number
    ? runLink(planId, number)
    : found.kind === 'paused'
      ? { name: 'plans', href: '/plans' }
      : tab;
  const values = { operation, trouble: found.kind, number };
  return [{ id: 'backup/platform', topic: 'backups', kind: 'backup', ...warning, values, action }];
}

async function taskProblems(planId: string): Promise<Problem[]> {
  const schedules = await schedulesOf(planId);
  return scheduledOperations
    .filter((operation) => scheduledRunFailed(schedules[operation]))
    .map((operation) => {
      const { last, trouble } = schedules[operation];
      const action = last && !trouble ? runLink(planId, last.number) : openCluster(planId);
      const values = { operation, number: last?.number ?? 0 };
      return { id: `schedule/${operation}`, topic: 'schedules', kind: 'schedule', ...warning, values, action };
    });
}
