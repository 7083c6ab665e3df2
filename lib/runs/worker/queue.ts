import type { PoolClient } from 'pg';
import { PgBoss } from 'pg-boss';

/** Each job tells a worker to execute a plan's run. The `exclusive` policy allows one job per plan. */
export const queueName = 'run';
export type RunJob = { planId: string };

/** Each job is an unfinished preflight (`lib/preflight/work.ts`). */
export const preflightQueue = 'preflight';

/** pg-boss's minimum. A frozen or disconnected driver loses its job after this long. */
const heartbeatSeconds = 10;
/** pg-boss's maximum. An install that takes a day is considered abandoned. */
const expireInSeconds = 24 * 60 * 60;
/** Effectively unlimited: each takeover counts as a retry, and reaching the limit would strand a run. */
const retryLimit = 1_000_000;

const place = globalThis as typeof globalThis & { slipwayQueue?: { url: string; boss: Promise<PgBoss> } };

/** The started pg-boss singleton. It migrates its own tables in the `pgboss` schema. */
export function queue(url: string): Promise<PgBoss> {
  if (place.slipwayQueue?.url !== url) {
    const boss = startQueue(url, true);
    place.slipwayQueue = { url, boss };
    boss.catch(() => {
      place.slipwayQueue = undefined;
    });
  }
  return place.slipwayQueue.boss;
}

export async function stopQueue(): Promise<void> {
  const open = place.slipwayQueue;
  place.slipwayQueue = undefined;
  await (await open?.boss)?.stop({ graceful: true, timeout: 5_000 });
}

/** Starts a separate pg-boss instance. Production code uses `queue()`, which also enables scheduled jobs. */
export async function startQueue(url: string, schedule = false): Promise<PgBoss> {
  const boss = new PgBoss({
    connectionString: url,
    application_name: 'slipway queue',
    max: 4,
    schema: 'pgboss',
    // How often pg-boss checks for jobs whose heartbeat has stopped.
    superviseIntervalSeconds: 3,
    monitorIntervalSeconds: 3,
    schedule,
    useListenNotify: true,
  });
  // An unhandled background error would crash the process. pg-boss retries on its own.
  boss.on('error', () => {});
  await boss.start();
  await boss.createQueue(queueName, {
    policy: 'exclusive',
    heartbeatSeconds,
    expireInSeconds,
    retryLimit,
    retryDelay: 0,
    deleteAfterSeconds: 60 * 60,
    notify: true,
  });
  await boss.createQueue(preflightQueue, {
    heartbeatSeconds,
    expireInSeconds: 60 * 60,
    retryLimit: 10,
    retryDelay: 0,
    deleteAfterSeconds: 60 * 60,
    notify: true,
  });
  return boss;
}

/** Queues a job in the caller's transaction. Returns false if the plan already has a queued or active job. */
export async function sendRunJob(boss: PgBoss, client: PoolClient | null, planId: string): Promise<boolean> {
  const db = client && { executeSql: (text: string, values?: unknown[]) => client.query(text, values) };
  const id = await boss.send(queueName, { planId } satisfies RunJob, { singletonKey: planId, ...(db && { db }) });
  return id !== null;
}
