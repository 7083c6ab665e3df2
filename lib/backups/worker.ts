import { queue } from '@/lib/runs/worker/queue';
import { backupsFolder } from '@/lib/store/backup/kept-backups';
import type { BackupProgress } from '@/lib/store/backup/make-backup';
import { databaseUrl } from '@/lib/store/database-url';
import { pool } from '@/lib/store/pool';
import type { BackupProblem, BackupResult, BackupState } from './backup-state';
import { type BackupJob, runBackupJob } from './make';
import { type BackupSchedule, scheduleSchema, toCronExpression } from './schedule';

const queueName = 'backup';

// Stored on globalThis, because the server and Next.js pages each load their own copy of this module.
const place = globalThis as typeof globalThis & { slipwayBackupProgress?: BackupProgress | null };

const boss = () => queue(databaseUrl());

/** Starts the worker that runs manual and scheduled backups, one at a time. */
export async function startBackups(): Promise<{ stop: () => Promise<void> }> {
  const jobs = await boss();
  await jobs.createQueue(queueName, {
    // An interrupted backup is retried after the next start.
    heartbeatSeconds: 10,
    expireInSeconds: 24 * 60 * 60,
    retryLimit: 3,
    retryDelay: 0,
    // Retain finished jobs, because they store the last backup result.
    deleteAfterSeconds: 400 * 24 * 60 * 60,
  });
  await jobs.work<BackupJob, BackupResult>(
    queueName,
    { batchSize: 1, pollingIntervalSeconds: 2, heartbeatRefreshSeconds: 2 },
    async ([job]) => {
      if (!job) throw new Error('no job');
      place.slipwayBackupProgress = { doneBytes: 0, totalBytes: 0 };
      try {
        return await runBackupJob(job.data, (progress) => {
          place.slipwayBackupProgress = progress;
        });
      } finally {
        place.slipwayBackupProgress = null;
      }
    },
  );
  return { stop: () => jobs.offWork(queueName, { wait: false }) };
}

/** Queues a manual backup. Returns false if one is already running or queued. */
export async function queueManualBackup(withKey: boolean): Promise<boolean> {
  if ((await backupState()).running) return false;
  await (await boss()).send(queueName, { folder: '', withKey, keep: null } satisfies BackupJob);
  return true;
}

type JobRow = { done: boolean; at: Date; data: BackupJob; output: BackupResult | { message?: string } | null };

export async function backupState(): Promise<BackupState> {
  const { rows } = await pool().query<JobRow>(
    `(SELECT false AS done, created_on AS at, data, output FROM pgboss.job
      WHERE name = $1 AND state IN ('created', 'retry', 'active') LIMIT 1)
     UNION ALL
     (SELECT true, completed_on, data, output FROM pgboss.job
      WHERE name = $1 AND state IN ('completed', 'failed') ORDER BY completed_on DESC LIMIT 1)`,
    [queueName],
  );
  const waits = rows.some(({ done }) => !done);
  const last = rows.find(({ done }) => done);
  return {
    running: place.slipwayBackupProgress ?? (waits ? { doneBytes: 0, totalBytes: 0 } : null),
    last: last ? resultOf(last) : null,
  };
}

export type BackupHistory = {
  /** Why the newest backup failed. */
  problem: BackupProblem | null;
  /** When the last backup succeeded; 0 if none has. */
  succeededAt: number;
  schedule: { every: BackupSchedule['every']; since: number } | null;
};

/** Returns the backup status for alerts and metrics. Avoids the backup folders, which may be on a hung mount. */
export async function backupHistory(): Promise<BackupHistory> {
  const schedule = await readSchedule();
  const { last } = await backupState();
  const { rows } = await pool().query<{ succeeded: Date | null; scheduled: Date | null }>(
    `SELECT (SELECT max(completed_on) FROM pgboss.job WHERE name = $1 AND output ? 'bytes') AS succeeded,
       (SELECT max(updated_on) FROM pgboss.schedule WHERE name = $1) AS scheduled`,
    [queueName],
  );
  return {
    problem: last && 'problem' in last ? last.problem : null,
    succeededAt: rows[0]?.succeeded?.getTime() ?? 0,
    schedule: schedule && { every: schedule.every, since: rows[0]?.scheduled?.getTime() ?? 0 },
  };
}

/** A job without a result ran out of retries because Slipway stopped repeatedly. */
function resultOf({ at, data, output }: JobRow): BackupResult {
  if (output && 'at' in output) return output;
  const reason = output?.message ?? '';
  return {
    at: at.getTime(),
    scheduled: data.keep !== null,
    problem: { code: 'unexpected', folder: data.folder, reason },
  };
}

/** Returns the default backups folder and the schedule's folder, if set. */
export async function backupFolders(): Promise<string[]> {
  const folder = (await readSchedule())?.folder;
  return folder ? [backupsFolder(), folder] : [backupsFolder()];
}

/** Returns null if scheduled backups are disabled. */
export async function readSchedule(): Promise<BackupSchedule | null> {
  const found = await (await boss()).getSchedule(queueName);
  return scheduleSchema
    .nullable()
    .catch(null)
    .parse((found?.data as { schedule?: unknown } | undefined)?.schedule ?? null);
}

export async function saveSchedule(schedule: BackupSchedule | null): Promise<void> {
  const jobs = await boss();
  if (!schedule) return jobs.unschedule(queueName);
  const { folder, withKey, keep, zone } = schedule;
  // If Slipway was down at the scheduled time, run the backup once after it starts.
  const options = { tz: zone, missed: 'once' } as const;
  await jobs.schedule(queueName, toCronExpression(schedule), { folder, withKey, keep, schedule }, options);
}
