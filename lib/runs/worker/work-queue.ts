import { setTimeout as sleep } from 'node:timers/promises';
import type { PgBoss } from 'pg-boss';
import type { Engine } from '../engine';
import { type DriverResult, drive } from './drive';
import { Lease } from './lease';
import { queueName, type RunJob, sendRunJob } from './queue';
import { startConcurrentWorkers } from './start-concurrent-workers';

/** Runs (of different clusters) that one process drives at once; more wait in the queue. */
const runsAtOnce = 4;
/** How often to check for jobs whose driver died and runs without a job. */
const sweepEveryMs = 1_000;
/** Delay after an unexpected error, such as a decryption failure or database outage. */
const pauseMs = 2_000;
/** PostgreSQL's error code for a connection closed by a server shutdown. */
const adminShutdown = '57P01';

export type Worker = {
  /** Stops the worker and waits for it to finish. The next driver resumes its runs. */
  stop: () => Promise<void>;
};

export type WorkerOptions = { boss: PgBoss; url: string; engine: Engine; onError?: (error: unknown) => void };

/** Processes the queue until stopped, and immediately takes over runs of dead processes. */
export async function startRunQueueWorker({ boss, url, engine, onError = () => {} }: WorkerOptions): Promise<Worker> {
  const stopping = new AbortController();
  const wakers = new Map<string, () => void>();
  const driving = new Set<Promise<void>>();
  const lease = new Lease(url, (runId) => wakers.get(runId)?.());
  await lease.open();

  const driveOne = async (planId: string, signal: AbortSignal): Promise<void> => {
    await lease.hold(planId);
    try {
      for (;;) {
        const runId = await runToDrive(engine, planId);
        if (runId === null) return;
        const driven = drive(engine, runId, {
          signal,
          onControl: (callback) => {
            wakers.set(runId, callback);
            return () => wakers.delete(runId);
          },
        });
        const end: DriverResult = await driven.catch(async (error: unknown) => {
          // The queue retries immediately, so without a delay a persistent error would repeat several times per second.
          await sleep(pauseMs, undefined, { signal }).catch(() => {});
          throw error;
        });
        // Throw so that the queue retries the job, in this process or another.
        if (end.kind === 'stopped' || end.kind === 'fenced') throw new Error(`driver ${end.kind}`);
        // A cleanup error doesn't affect the finished run.
        if (end.kind === 'finished' && end.state === 'succeeded') await engine.downloads.tidy().catch(onError);
      }
    } finally {
      await lease.release(planId).catch(() => {});
    }
  };

  const endWork = await startConcurrentWorkers<RunJob>(boss, queueName, runsAtOnce, async ({ data, signal }) => {
    const done = driveOne(data.planId, AbortSignal.any([stopping.signal, signal]));
    const settled = done.then(
      () => {},
      (error: unknown) => {
        if (!stopping.signal.aborted) onError(error);
      },
    );
    driving.add(settled);
    await done.finally(() => driving.delete(settled));
  });

  const onSweepError = (error: unknown) => {
    // PostgreSQL may be shutting down with Slipway. If not, the next sweep reports the error.
    if ((error as { code?: string }).code !== adminShutdown) onError(error);
  };
  let sweeping = sweep({ boss, engine, lease }).catch(onSweepError);
  const timer = setInterval(() => {
    sweeping = sweeping.then(() => sweep({ boss, engine, lease })).catch(onSweepError);
  }, sweepEveryMs);

  return {
    stop: async () => {
      clearInterval(timer);
      const ended = endWork();
      stopping.abort(new Error('Slipway is stopping'));
      await Promise.allSettled([...driving, sweeping]);
      await ended;
      await lease.close();
    },
  };
}

async function runToDrive({ pool }: Engine, planId: string): Promise<string | null> {
  const { rows } = await pool.query<{ id: string }>(
    // Finish an interrupted backup first, even before a retry of an older run.
    `SELECT id FROM run WHERE plan_id = $1 AND state IN ('queued', 'running')
     ORDER BY cancel_requested_at NULLS LAST, number LIMIT 1`,
    [planId],
  );
  return rows[0]?.id ?? null;
}

/**
 * Fails active jobs whose driver's lock is gone, so they are retried without waiting 10 s for the heartbeat. Also
 * queues a job for each active run that has none.
 */
async function sweep({ boss, engine, lease }: { boss: PgBoss; engine: Engine; lease: Lease }): Promise<void> {
  const { rows: jobs } = await engine.pool.query<{ id: string; retryCount: number; planId: string; young: boolean }>(
    `SELECT id, retry_count AS "retryCount", data ->> 'planId' AS "planId",
       started_on > now() - interval '1 second' AS young
     FROM pgboss.job WHERE name = $1 AND state = 'active'`,
    [queueName],
  );
  for (const { id, retryCount, planId, young } of jobs) {
    // Skip recently started jobs, because a driver acquires its lock just after fetching the job.
    if (young || (await lease.isHeld(planId)) !== false) continue;
    await boss.fail(queueName, { id, retryCount }, { message: 'its driver died' });
  }
  const { rows: stray } = await engine.pool.query<{ planId: string }>(
    `SELECT DISTINCT plan_id AS "planId" FROM run WHERE state IN ('queued', 'running') AND NOT EXISTS (
       SELECT 1 FROM pgboss.job WHERE name = $1 AND state < 'completed' AND singleton_key = run.plan_id)`,
    [queueName],
  );
  for (const { planId } of stray) await sendRunJob(boss, null, planId);
}
