import { enqueue } from '@/lib/alerts/outbox';
import { healthOf } from '@/lib/cluster/health/health';
import type { Problem } from '@/lib/cluster/health/problem';
import type { Installed } from '@/lib/cluster/installed';
import type { ClusterReader } from '@/lib/cluster/reader';
import { log } from '@/lib/log/log';
import { operationLink } from '@/lib/operations/link';
import { backupsOfCluster, lastGoodBackup } from '@/lib/recovery/last-good-backup';
import { backupSettings } from '@/lib/recovery/settings';
import { db } from '@/lib/store/db';
import { type PlanActivity, workOf } from './last-runs';
import { plannedProblems } from './planned';
import type { HealthReport } from './reports';
import { storable } from './storable';
import { emptyTracking, type TrackingContext, track } from './track';
import type { Tracking } from './tracking';
import { loadBackupAndTaskProblems } from './upkeep';

export type OpenCluster = { installed: Installed; reader: Pick<ClusterReader, 'view' | 'stop'> };
/** Null when the plan has no cluster. */
export type ClusterOpener = (planId: string) => Promise<OpenCluster | null>;

/** Interval for reloading backups and schedules. They are also reloaded after every run. */
const upkeepMs = 300_000;
/** Interval for storing a health report whose state and problems are unchanged. */
const storeMs = 60_000;

/** Monitors one plan's cluster. Incidents are stored in the database, so a restart neither repeats nor loses alerts. */
export class ClusterWatch {
  readonly #open: ClusterOpener;
  #cluster: OpenCluster | null = null;
  /** Identifies the last operation that finished before the cluster connection was opened. */
  #openedAfter: string | undefined;
  #tracking: Tracking | undefined;
  #upkeep:
    | { problems: Problem[]; backupAt: number | null; backupMissing?: number; after: string; at: number }
    | undefined;
  #stored = { summary: '', at: 0 };

  constructor(open: ClusterOpener) {
    this.#open = open;
  }

  async stop(): Promise<void> {
    await this.#cluster?.reader.stop();
    this.#cluster = null;
  }

  async look(activity: PlanActivity, round: Pick<TrackingContext, 'muted' | 'now' | 'clockStepMs'>): Promise<void> {
    const { muted, now } = round;
    const { id: planId, name, operation } = activity;
    await this.#follow(activity);
    if (!this.#cluster) return;
    const { installed, reader } = this.#cluster;
    // Reload when a mute ends, so that a problem that was fixed just before, such as a paused schedule, doesn't alert.
    const {
      problems: upkeep,
      backupAt,
      backupMissing,
    } = await this.#readUpkeep(installed, `${activity.newest} ${muted}`, now);
    this.#tracking ??= await storedTracking(planId);

    const view = reader.view();
    const health = healthOf({ planId, plan: installed.plan, view, upkeep, now, operationLink });
    const planned = plannedProblems(installed.plan, view, health, await workOf(activity, now));
    const run = operation.state === 'running' ? { number: operation.number, kind: operation.kind } : undefined;
    const moment = { ...round, cluster: { id: planId, name }, planned, run };
    const { tracking, changes, alerts } = track(this.#tracking, health, moment);
    const { undecided: _, ...shown } = health;
    const report: HealthReport = {
      ...{ ...shown, backupAt, backupMissing, disks: view.disks, certificates: view.certificates },
      capabilities: view.capabilities.map(({ id, state }) => ({ id, state })),
      hosts:
        view.api.state === 'answering'
          ? [...new Set([...installed.plan.hosts, ...view.nodes].map((host) => host.name))]
          : [],
      operation: run?.kind ?? null,
      planned: tracking.tracked.filter(({ suppressed }) => suppressed).map(({ problem }) => problem.id),
    };

    const summary = JSON.stringify([
      report.state,
      report.operation,
      report.planned,
      report.problems.map(({ id }) => id),
      report.disks.length,
      report.applications?.states,
    ]);
    if (
      changes.length + alerts.length > 0 ||
      summary !== this.#stored.summary ||
      Math.abs(now - this.#stored.at) >= storeMs
    ) {
      const data = { checkedAt: new Date(now), report: storable(report), tracking: storable(tracking) };
      const events = storable(changes).map((change) => ({ ...change, planId, at: new Date(change.at) }));
      await db().$transaction(async (transaction) => {
        await transaction.clusterHealth.upsert({
          where: { planId },
          create: { planId, ...data },
          update: data,
          select: { planId: true },
        });
        if (events.length > 0) await transaction.healthEvent.createMany({ data: events });
        await enqueue(transaction, storable(alerts));
      });
      this.#stored = { summary, at: now };
    }
    // Update the state only after the commit, so that the next check raises the same alerts if the transaction fails.
    this.#tracking = tracking;
    for (const { change, problem } of changes)
      log(change === 'began' ? 'warn' : 'info', 'watch', `problem ${change}`, { cluster: name, problem: problem.id });
  }

  /** An operation may have changed hosts, versions or certificates, or have created or removed the cluster. */
  async #follow({ id: planId, operation }: PlanActivity): Promise<void> {
    const after =
      operation.finishedAt === null ? (this.#openedAfter ?? '') : `${operation.number} ${operation.finishedAt}`;
    if (after === this.#openedAfter) return;
    await this.stop();
    this.#cluster = await this.#open(planId);
    if (!this.#cluster) {
      await db().clusterHealth.deleteMany({ where: { planId } });
      this.#tracking = undefined;
    }
    this.#openedAfter = after;
  }

  async #readUpkeep(installed: Installed, after: string, now: number) {
    const known = this.#upkeep;
    if (known?.after === after && Math.abs(now - known.at) < upkeepMs) return known;
    try {
      const [problems, backup] = await Promise.all([
        loadBackupAndTaskProblems(installed, now),
        lastGoodBackup(installed.planId),
      ]);
      const [newest] = backupsOfCluster(installed.planId, (await backupSettings(installed.planId))?.catalog ?? []);
      this.#upkeep = { problems, backupAt: backup?.at ?? null, backupMissing: newest?.missing.length, after, at: now };
    } catch (error) {
      // An unreadable backups folder must neither stop host monitoring nor resolve known backup problems.
      log('warn', 'watch', 'backups and schedules can’t be read', {
        plan: installed.planId,
        error: (error as Error).message,
      });
      this.#upkeep = { problems: [], backupAt: null, ...known, after, at: now };
    }
    return this.#upkeep;
  }
}

async function storedTracking(planId: string): Promise<Tracking> {
  const row = await db().clusterHealth.findUnique({ where: { planId }, select: { tracking: true } });
  return (row?.tracking as Tracking | undefined) ?? emptyTracking;
}
