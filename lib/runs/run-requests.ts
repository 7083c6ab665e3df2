import type { PoolClient } from 'pg';
import type { PgBoss } from 'pg-boss';
import { type Runbook, runbookSchema } from '@/lib/runbook/runbook';
import { inTransaction } from '@/lib/store/in-transaction';
import { readOnlyKinds } from '@/lib/store/run-kinds';
import { claimHosts } from './busy-hosts';
import type { RunStore } from './engine';
import { currentAttempts, isSkipped } from './reducer';
import { RunError } from './run-error';
import type { RunState } from './view';
import { attemptsOf } from './worker/attempt-row';
import { controlChannel, runChannel } from './worker/fence';
import { sendRunJob } from './worker/queue';
import { isActive, isDone } from './worker/transition';

/** Cancel and retry requests. Each is stored first, and then the run's driver is notified. */

/**
 * Adds a new attempt for a failed step, and resumes the run if it has finished.
 * @throws RunError `no-such-run`, `no-such-step`, `not-retryable`, `superseded`, `cluster-busy`
 */
export async function requestStepRetry(
  store: Pick<RunStore, 'pool'>,
  boss: PgBoss,
  runId: string,
  stepId: string,
): Promise<void> {
  await retry(store, boss, runId, (states, { runbook }) => {
    const state = states.get(stepId);
    if (!state) throw new RunError('no-such-step', { step: stepId });
    if (state.state !== 'failed' && state.state !== 'cancelled')
      throw new RunError('not-retryable', { step: stepId, state: state.state });
    if (isLeftBehind(runbook, states, stepId)) throw new RunError('step-skipped', { step: stepId });
    return [stepId];
  });
}

/** Adds a new attempt for every failed or cancelled step. Steps that never started need none. */
export async function requestFailedStepsRetry(
  store: Pick<RunStore, 'pool'>,
  boss: PgBoss,
  runId: string,
  scheduled = false,
): Promise<void> {
  await retry(
    store,
    boss,
    runId,
    (states, run) => {
      const again = [...states.values()]
        .filter(({ state }) => state === 'failed' || state === 'cancelled')
        .filter(({ stepId }) => !isLeftBehind(run.runbook, states, stepId));
      if (again.length === 0 && run.state !== 'cancelled') throw new RunError('not-retryable', { state: run.state });
      return again.map(({ stepId }) => stepId);
    },
    scheduled,
  );
}

/**
 * Continues the run without a failed step. The attempt stays failed, with its error.
 * @throws RunError `no-such-run`, `no-such-step`, `not-skippable`, `superseded`, `cluster-busy`
 */
export async function requestStepSkip(
  store: Pick<RunStore, 'pool'>,
  boss: PgBoss,
  runId: string,
  stepId: string,
): Promise<void> {
  await retry(store, boss, runId, async (states, { runbook }, client) => {
    const step = runbook.steps.find(({ id }) => id === stepId);
    const attempt = states.get(stepId);
    if (!step || !attempt) throw new RunError('no-such-step', { step: stepId });
    if (!step.skippable || attempt.state !== 'failed' || isSkipped(step, attempt))
      throw new RunError('not-skippable', { step: stepId });
    await client.query(
      `UPDATE attempt SET error = error || '{"skipped": true}' WHERE run_id = $1 AND step_id = $2 AND number = $3`,
      [runId, stepId, attempt.number],
    );
    return [...states.values()].filter(({ state }) => state === 'cancelled').map((each) => each.stepId);
  });
}

/** A skipped step must not run after the steps that need it: it could load a volume under a running application. */
function isLeftBehind({ steps }: Runbook, current: Current, stepId: string): boolean {
  if (current.get(stepId)?.error?.skipped) return true;
  const begun = ({ id }: { id: string }) => {
    const state = current.get(id)?.state ?? 'waiting';
    return isActive(state) || isDone(state);
  };
  const optional = steps.some(({ id, optional }) => id === stepId && optional);
  return optional && steps.some((step) => step.needs.includes(stepId) && begun(step));
}

/** @throws RunError `no-such-run`, `not-running` */
export async function requestRunCancel(store: Pick<RunStore, 'pool'>, runId: string): Promise<void> {
  await inTransaction(store.pool, async (client) => {
    const run = await lockRun(client, runId);
    if (run.state !== 'queued' && run.state !== 'running') throw new RunError('not-running', { state: run.state });
    await client.query(
      `UPDATE run SET version = version + 1,
         cancel_requested_at = coalesce(cancel_requested_at, now() AT TIME ZONE 'utc') WHERE id = $1`,
      [runId],
    );
    await wake(client, runId);
  });
}

type RunRow = { planId: string; number: number; state: RunState; runbook: unknown };
type Current = ReturnType<typeof currentAttempts>;

async function retry(
  store: Pick<RunStore, 'pool'>,
  boss: PgBoss,
  runId: string,
  choose: (states: Current, run: RunRow & { runbook: Runbook }, client: PoolClient) => string[] | Promise<string[]>,
  scheduled = false,
): Promise<void> {
  await inTransaction(store.pool, async (client) => {
    const run = await lockRun(client, runId);
    const runbook = runbookSchema.parse(run.runbook);
    const current = currentAttempts(runbook, await attemptsOf(client, runId));
    const again = await choose(current, { ...run, runbook }, client);
    const steps = [...again, ...renewedBefore(runbook, current, again)];
    const finished = run.state !== 'running' && run.state !== 'queued';
    if (finished) {
      await refuseSuperseded(client, run);
      await claimHosts(client, { ...run, runbook, scheduled });
    }
    await client.query(
      `INSERT INTO attempt (run_id, step_id, number, state)
       SELECT $1, step_id, max(number) + 1, 'waiting' FROM attempt
       WHERE run_id = $1 AND step_id = ANY($2) GROUP BY step_id`,
      [runId, steps],
    );
    await client.query(
      `UPDATE run SET version = version + 1, state = CASE WHEN $2 THEN 'queued' ELSE state END,
         interrupted_by = CASE WHEN $2 THEN NULL ELSE interrupted_by END,
         finished_at = NULL, cancel_requested_at = CASE WHEN $2 THEN NULL ELSE cancel_requested_at END WHERE id = $1`,
      [runId, finished],
    );
    if (finished) await sendRunJob(boss, client, run.planId);
    await wake(client, runId);
  });
}

/** Finished steps that must run again because a pending step depends on a result that expires, such as a join token. */
function renewedBefore(runbook: Runbook, current: Current, again: string[]): string[] {
  const doneNow = (id: string) => !again.includes(id) && isDone(current.get(id)?.state ?? 'waiting');
  const toCome = runbook.steps.filter(({ id }) => !isActive(current.get(id)?.state ?? 'waiting') && !doneNow(id));
  return [...new Set(toCome.flatMap(({ renews }) => renews ?? []))].filter(doneNow);
}

/** Locks the plan as `insertRun` does, so a retry and a new run can't both find the cluster idle. */
async function lockRun(client: PoolClient, runId: string): Promise<RunRow> {
  await client.query('SELECT 1 FROM plan WHERE id = (SELECT plan_id FROM run WHERE id = $1) FOR UPDATE', [runId]);
  const { rows } = await client.query<RunRow>(
    'SELECT plan_id AS "planId", number, state, runbook FROM run WHERE id = $1 FOR UPDATE',
    [runId],
  );
  if (!rows[0]) throw new RunError('no-such-run');
  return rows[0];
}

/** Retrying an older runbook would revert the changes of a newer run. */
async function refuseSuperseded(client: PoolClient, { planId, number }: RunRow): Promise<void> {
  const { rows } = await client.query<{ newest: number }>(
    'SELECT max(number) AS newest FROM run WHERE plan_id = $1 AND kind <> ALL($2)',
    [planId, readOnlyKinds],
  );
  const newest = rows[0]?.newest ?? number;
  if (newest > number) throw new RunError('superseded', { run: number, newest });
}

async function wake(client: PoolClient, runId: string): Promise<void> {
  await client.query('SELECT pg_notify($1, $3), pg_notify($2, $3)', [runChannel, controlChannel, runId]);
}
