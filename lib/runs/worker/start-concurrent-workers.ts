import type { JobWithMetadata, PgBoss } from 'pg-boss';

/** How often to poll for due jobs. */
const lookMs = 1_000;
/** Each pg-boss worker's own polling, which is only a fallback for the shared poll. */
const pollingIntervalSeconds = 60;
/** A heartbeat is valid for 10 s, so this interval tolerates several missed ones. */
const heartbeatRefreshSeconds = 2;

type Job<T> = Pick<JobWithMetadata<T>, 'data' | 'signal'>;

/**
 * Processes a queue's jobs concurrently. New jobs wake the workers through PostgreSQL NOTIFY, but abandoned jobs send
 * no notification and a connection pooler may drop them. One shared poll per second covers both cases; per-worker
 * polling would cost dozens of queries per second when idle.
 * @returns a function that stops the workers and waits for active jobs.
 */
export async function startConcurrentWorkers<T extends object>(
  boss: PgBoss,
  queueName: string,
  atOnce: number,
  handle: (job: Job<T>) => Promise<void>,
): Promise<() => Promise<void>> {
  const options = {
    batchSize: 1,
    pollingIntervalSeconds,
    notifyPollingIntervalSeconds: pollingIntervalSeconds,
    heartbeatRefreshSeconds,
  };
  const workers = await Promise.all(
    Array.from({ length: atOnce }, () =>
      boss.work<T>(queueName, options, async ([job]) => {
        if (job) await handle(job);
      }),
    ),
  );
  const look = async () => {
    const { rows } = await boss
      .getDb()
      .executeSql(`SELECT 1 FROM pgboss.job WHERE name = $1 AND state < 'active' AND start_after <= now() LIMIT 1`, [
        queueName,
      ]);
    if (rows.length > 0) for (const worker of workers) boss.notifyWorker(worker);
  };
  // Ignore database errors: the next poll finds the same jobs.
  const timer = setInterval(() => void look().catch(() => {}), lookMs);
  return async () => {
    clearInterval(timer);
    await boss.offWork(queueName, { wait: true });
  };
}
