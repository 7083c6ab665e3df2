import type { Pool, PoolClient } from 'pg';
import { inTransaction } from '@/lib/store/in-transaction';

/** Another driver has taken over the run. The driver that gets this error must make no further changes. */
export class FencedError extends Error {
  constructor(runId: string, fence: number) {
    super(`run ${runId} was taken over: fencing token ${fence} is stale`);
    this.name = 'FencedError';
  }
}

export type RunOwnership = { pool: Pool; runId: string; fence: number };

/** NOTIFY channels: `slipway_run` wakes readers of a run, and `slipway_control` wakes its driver. */
export const runChannel = 'slipway_run';
export const controlChannel = 'slipway_control';

/** Increments the run's version and locks its row. Throws FencedError if this driver was replaced. */
export async function checkFence(client: PoolClient, held: Omit<RunOwnership, 'pool'>): Promise<void> {
  const { rowCount } = await client.query('UPDATE run SET version = version + 1 WHERE id = $1 AND fence = $2', [
    held.runId,
    held.fence,
  ]);
  if (rowCount !== 1) throw new FencedError(held.runId, held.fence);
  await client.query('SELECT pg_notify($1, $2)', [runChannel, held.runId]);
}

/**
 * Runs `work` in a transaction that checks the fencing token. All driver writes use this function, except the log
 * writer, which checks the token itself.
 */
export function fenced<T>(held: RunOwnership, work: (client: PoolClient) => Promise<T>): Promise<T> {
  return inTransaction(held.pool, async (client) => {
    await checkFence(client, held);
    return work(client);
  });
}

/**
 * Takes over a run with a fencing token higher than that of any run of the plan, because hosts store one token per
 * cluster. Returns null if the run is not queued or running.
 */
export async function takeOver(pool: Pool, runId: string): Promise<number | null> {
  return inTransaction(pool, async (client) => {
    const { rows } = await client.query<{ fence: number }>(
      `UPDATE run SET state = 'running', version = version + 1, finished_at = NULL,
         started_at = coalesce(started_at, now() AT TIME ZONE 'utc'),
         fence = 1 + (SELECT max(other.fence) FROM run other WHERE other.plan_id = run.plan_id)
       WHERE id = $1 AND state IN ('queued', 'running') RETURNING fence`,
      [runId],
    );
    const fence = rows[0]?.fence ?? null;
    if (fence !== null) await client.query('SELECT pg_notify($1, $2)', [runChannel, runId]);
    return fence;
  });
}
