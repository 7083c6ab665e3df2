import { randomUUID } from 'node:crypto';
import type { PgBoss } from 'pg-boss';
import type { Runbook } from '@/lib/runbook/runbook';
import { runbookSha256 } from '@/lib/runbook/sha256';
import { inTransaction } from '@/lib/store/in-transaction';
import type { AcceptedRisk } from './accepted-risks';
import { claimHosts } from './busy-hosts';
import type { RunStore } from './engine';
import { RunError } from './run-error';
import { storeSecrets } from './steps/run-values';
import { runChannel } from './worker/fence';
import { sendRunJob } from './worker/queue';

export type NewRun = {
  planId: string;
  planRevision: number;
  runbook: Runbook;
  /** Hash of the reviewed runbook. A mismatch is refused. */
  sha256: string;
  user: { id: string };
  /** Risks that the user accepted before starting. */
  acceptedRisks?: AcceptedRisk[];
  /** Started by a schedule, so it doesn't interrupt a backup. */
  scheduled?: boolean;
};

/**
 * Atomically stores a run with its secrets, first attempts and job.
 * @throws RunError `cluster-busy`, `preflight-running`, `no-such-plan`, `runbook-changed`
 */
export async function insertRun(
  store: RunStore,
  boss: PgBoss,
  run: NewRun,
): Promise<{ runId: string; number: number }> {
  if (runbookSha256(run.runbook) !== run.sha256) throw new RunError('runbook-changed');
  return inTransaction(store.pool, async (client) => {
    // Serializes concurrent starts: the second waits here and then sees the first run.
    const plan = await client.query('SELECT 1 FROM plan WHERE id = $1 FOR UPDATE', [run.planId]);
    if (plan.rowCount !== 1) throw new RunError('no-such-plan');
    const { rows } = await client.query<{ number: number }>(
      'SELECT coalesce(max(number), 0) + 1 AS number FROM run WHERE plan_id = $1',
      [run.planId],
    );
    const number = rows[0]?.number ?? 1;
    await claimHosts(client, { ...run, number });

    const runId = randomUUID();
    await client.query(
      `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_at, created_by, accepted_risks)
       VALUES ($1, $2, $3, $4, $5, $6, $7, 'queued', now() AT TIME ZONE 'utc', $8, $9)`,
      [
        runId,
        run.planId,
        number,
        run.planRevision,
        run.runbook.kind,
        JSON.stringify(run.runbook),
        run.sha256,
        run.user.id,
        run.acceptedRisks?.length ? JSON.stringify(run.acceptedRisks) : null,
      ],
    );
    await client.query(
      `INSERT INTO attempt (run_id, step_id, number, state) SELECT $1, unnest($2::text[]), 1, 'waiting'`,
      [runId, run.runbook.steps.map((step) => step.id)],
    );
    await storeSecrets(client, store, { runId, planId: run.planId, runbook: run.runbook });
    // Queueing is skipped while a finished run's job is still closing. The worker's periodic sweep then queues this
    // run.
    await sendRunJob(boss, client, run.planId);
    await client.query('SELECT pg_notify($1, $2)', [runChannel, runId]);
    return { runId, number };
  });
}
