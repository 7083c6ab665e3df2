import type { PoolClient } from 'pg';
import type { AttemptState, StepError } from '../view';

/**
 * Allowed state transitions. New attempts start in `waiting`; states without transitions are final.
 * - `uploading` is skipped if a step has no uploads. Download steps do all their work in this state.
 * - `acting` → `observing` rechecks the step after a reboot has lost its script.
 */
const exits: Record<AttemptState, AttemptState[]> = {
  waiting: ['observing', 'cancelled'],
  observing: ['satisfied', 'uploading', 'acting', 'failed', 'cancelled'],
  uploading: ['acting', 'succeeded', 'failed', 'cancelled'],
  acting: ['verifying', 'observing', 'failed', 'cancelled'],
  verifying: ['succeeded', 'failed', 'cancelled'],
  satisfied: [],
  succeeded: [],
  failed: [],
  cancelled: [],
};

export const isFinal = (state: AttemptState) => exits[state].length === 0;
export const isActive = (state: AttemptState) => state !== 'waiting' && !isFinal(state);
/** Whether a step in this state allows its dependents to start. */
export const isDone = (state: AttemptState) => state === 'succeeded' || state === 'satisfied';

class IllegalTransition extends Error {
  constructor(where: string, from: string, to: AttemptState) {
    super(`${where}: an attempt in state ${from} can't become ${to}`);
    this.name = 'IllegalTransition';
  }
}

function mayBecome(from: AttemptState, to: AttemptState): boolean {
  return exits[from].includes(to);
}

export type AttemptKey = { runId: string; stepId: string; number: number };

/**
 * The only function that changes an attempt's state. Call it inside a fenced transaction (`fence.ts`). Throws
 * IllegalTransition if the stored state isn't `from`.
 */
export async function transition(
  client: PoolClient,
  key: AttemptKey,
  from: AttemptState,
  to: AttemptState,
  error: StepError | null = null,
): Promise<void> {
  const where = `${key.stepId} attempt ${key.number}`;
  if (!mayBecome(from, to)) throw new IllegalTransition(where, from, to);
  const { rowCount } = await client.query(
    `UPDATE attempt SET state = $5, error = $6::jsonb,
       started_at = CASE WHEN $4 = 'waiting' AND $5 = 'observing' THEN now() AT TIME ZONE 'utc' ELSE started_at END,
       finished_at = CASE WHEN $7 THEN now() AT TIME ZONE 'utc' END
     WHERE run_id = $1 AND step_id = $2 AND number = $3 AND state = $4`,
    [key.runId, key.stepId, key.number, from, to, error === null ? null : JSON.stringify(error), isFinal(to)],
  );
  if (rowCount !== 1) throw new IllegalTransition(where, `other than ${from}`, to);
}
