import { setTimeout as sleep } from 'node:timers/promises';
import type { PoolClient } from 'pg';
import { type TransientCause, transientCause } from '@/lib/runbook/transient-failure';
import type { StepContext } from '../steps/step-context';
import type { StepError } from '../view';

/** The number of consecutive automatic retries before this attempt. A manual retry resets the count. */
async function retriesBefore({ drive, step, attempt }: StepContext): Promise<number> {
  if (attempt.number === 1) return 0;
  const { rows } = await drive.held.pool.query<{ last: number }>(
    `SELECT coalesce(max(number), 0) AS last FROM attempt
     WHERE run_id = $1 AND step_id = $2 AND number < $3 AND error ->> 'retried' IS NULL`,
    [drive.held.runId, step.id, attempt.number],
  );
  return attempt.number - 1 - (rows[0]?.last ?? 0);
}

/**
 * Whether to restart the step on a fallback host. A killed script counts as a lost host, because a shutdown kills
 * scripts before it drops connections.
 */
async function startsOver(context: StepContext, { host, code, exitCode }: StepError): Promise<boolean> {
  const { step, drive } = context;
  const { fallbackHosts = [] } = step;
  const lost = host === step.host || code === 'killed' || code === 'vanished' || exitCode === -1;
  if (!lost || !drive.patience.firstUsable(fallbackHosts)) return false;
  if ((await retriesBefore(context)) >= fallbackHosts.length + drive.engine.limits.transientPausesMs.length)
    return false;
  await context.say(`${step.host} did not finish this step; starting over on a reachable host`);
  await drive.log.flush();
  return true;
}

/**
 * Logs and returns the reason for an automatic retry, or null for no retry. A step with `precedes` isn't retried for
 * transient errors, because it blocks other steps.
 */
export async function automaticRetryReason(context: StepContext, error: StepError): Promise<TransientCause | null> {
  if (await startsOver(context, error)) return 'connection';
  const { code, message } = error;
  if (context.step.precedes || (code !== 'exit' && code !== 'could-not-ask')) return null;
  const cause = transientCause(message);
  if (!cause) return null;
  const pauses = context.drive.engine.limits.transientPausesMs;
  const done = await retriesBefore(context);
  const pause = pauses[done];
  await context.say(
    pause === undefined
      ? `transient failure (${cause}) again after ${done} automatic retries; giving up`
      : `transient failure (${cause}); automatic retry ${done + 1} of ${pauses.length} in ${pause / 1000} s`,
  );
  await context.drive.log.flush();
  return pause === undefined ? null : cause;
}

/** Call in the transaction that fails the attempt, so neither the UI nor the next driver sees the step as failed. */
export async function addAttempt(client: PoolClient, { drive, step, attempt }: StepContext): Promise<void> {
  await client.query(`INSERT INTO attempt (run_id, step_id, number, state) VALUES ($1, $2, $3, 'waiting')`, [
    drive.held.runId,
    step.id,
    attempt.number + 1,
  ]);
}

/** Waits before an automatic retry, so the transient fault can clear. */
export async function pauseBeforeRetry(context: StepContext): Promise<void> {
  const pause = context.drive.engine.limits.transientPausesMs[(await retriesBefore(context)) - 1];
  if (pause !== undefined) await sleep(pause, undefined, { signal: context.signal });
}
