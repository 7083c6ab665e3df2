import { ActionFailure } from '@/lib/auth/action-failure';
import { logUnexpected } from '@/lib/log/log';
import { isPassive } from '@/lib/store/passive';
import { pool } from '@/lib/store/pool';
import { asActionFailure } from '../refusal';
import type { OperationName } from '../registry';
import { startScheduledOperation } from '../start-scheduled-operation';

const everyMs = 5 * 60_000;

type Interrupted = { planId: string; kind: OperationName; by: string; newest: string | null };

/**
 * Finds backups that a repair interrupted in the last week and that haven't been repeated. Includes only clusters that
 * have been idle for five minutes.
 */
async function interruptedBackups(): Promise<Interrupted[]> {
  const { rows } = await pool().query<Interrupted>(
    `SELECT plan_id AS "planId", kind, created_by AS by, runbook #>> '{steps,0,keeps,newest}' AS newest FROM run
     WHERE interrupted_by IS NOT NULL AND state = 'cancelled' AND finished_at > (now() AT TIME ZONE 'utc') - interval '7 days'
       AND NOT EXISTS (SELECT 1 FROM paused_schedule WHERE plan_id = run.plan_id)
       AND NOT EXISTS (SELECT 1 FROM run other WHERE other.plan_id = run.plan_id AND (
         (other.number > run.number AND other.kind IN (run.kind, 'reset')) OR other.state IN ('queued', 'running')
         OR other.finished_at > (now() AT TIME ZONE 'utc') - interval '5 minutes'))`,
  );
  return rows;
}

/**
 * Repeats interrupted backups as new runs, because the repair may have changed hosts and volumes. A backup that can't
 * start is retried on the next call.
 */
export async function repeatInterruptedBackups(start = startScheduledOperation): Promise<void> {
  if (await isPassive()) return;
  for (const { planId, kind, by, newest } of await interruptedBackups())
    await start(planId, kind, { host: '', newest: newest ?? '' }, { id: by }).catch((error: unknown) => {
      if (!(asActionFailure(error) instanceof ActionFailure)) logUnexpected('schedule', 'interrupted backup', error);
    });
}

export function startInterruptedBackupRetries(): { stop: () => Promise<void> } {
  const sweep = () =>
    repeatInterruptedBackups().catch((error) => logUnexpected('schedule', 'interrupted backups', error));
  const timer = setInterval(sweep, everyMs).unref();
  return { stop: async () => clearInterval(timer) };
}
