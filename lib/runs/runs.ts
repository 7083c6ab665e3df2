import { databaseUrl } from '@/lib/store/database-url';
import { pool } from '@/lib/store/pool';
import { seal, unseal } from '@/lib/store/seal';
import { type AcceptedRisk, readAcceptedRisks } from './accepted-risks';
import { insertRun, type NewRun } from './create-run';
import { kubeconfigKey } from './kubeconfig-key';
import { readLinesAfter, type StoredLine } from './logs/lines';
import { requestFailedStepsRetry, requestRunCancel, requestStepRetry, requestStepSkip } from './run-requests';
import { type RunFilter, type RunSummary, readRuns, readRunView } from './run-view';
import { certificateEnd } from './steps/run-values';
import type { RunView } from './view';
import { queue } from './worker/queue';

/** Only the storage dependencies; the worker handles host access. */
const store = () => ({
  pool: pool(),
  seal: (text: string) => seal(text),
  unseal: (sealed: string) => unseal(sealed),
});

/** @throws RunError `cluster-busy`, `no-such-plan`, `runbook-changed` */
export async function createRun(run: NewRun): Promise<{ runId: string; number: number }> {
  return insertRun(store(), await queue(databaseUrl()), run);
}

/** @throws RunError `no-such-run`, `no-such-step`, `not-retryable`, `cluster-busy` */
export async function retryStep({ runId, stepId }: { runId: string; stepId: string }): Promise<void> {
  await requestStepRetry(store(), await queue(databaseUrl()), runId, stepId);
}

/** @throws RunError `no-such-run`, `not-retryable`, `cluster-busy` */
export async function retryFailed({ runId, scheduled }: { runId: string; scheduled?: boolean }): Promise<void> {
  await requestFailedStepsRetry(store(), await queue(databaseUrl()), runId, scheduled);
}

/** @throws RunError `no-such-run`, `no-such-step`, `not-skippable`, `cluster-busy` */
export async function skipStep({ runId, stepId }: { runId: string; stepId: string }): Promise<void> {
  await requestStepSkip(store(), await queue(databaseUrl()), runId, stepId);
}

/** @throws RunError `no-such-run`, `not-running` */
export async function cancelRun({ runId }: { runId: string }): Promise<void> {
  await requestRunCancel(store(), runId);
}

/** Null when there is no such run. */
export const runView = (runId: string): Promise<RunView | null> => readRunView(pool(), runId);

/** Risks that were accepted when the run was started. */
export const acceptedRisksOf = (runId: string): Promise<AcceptedRisk[]> => readAcceptedRisks(pool(), runId);

export const listRuns = (which: RunFilter = {}): Promise<RunSummary[]> => readRuns(pool(), which);

/** The plan's latest finished run of this kind. */
export const lastRunOf = async (planId: string, kind: string): Promise<RunSummary | null> =>
  (await listRuns({ planId, kind, ended: true, limit: 1 }))[0] ?? null;

export const linesAfter = (runId: string, seq: number, limit: number): Promise<StoredLine[]> =>
  readLinesAfter(pool(), runId, seq, limit);

/**
 * The admin kubeconfig that the run read, or its latest renewal before the next run of the same kind; null if there is
 * none. Secret: return it only to authorized users.
 */
export async function runKubeconfig(runId: string): Promise<string | null> {
  const found = await newestKubeconfig(runId);
  return found && unseal(found.sealed);
}

/**
 * When that kubeconfig's client certificate expires, in milliseconds since the epoch; null if it has none. Uses the
 * stored date to avoid decryption.
 */
export async function runCertificateExpiry(runId: string): Promise<number | null> {
  const found = await newestKubeconfig(runId);
  if (!found) return null;
  if (found.end !== null) return found.end || null;
  // Backfill the date for values stored by earlier releases.
  const end = certificateEnd(unseal(found.sealed));
  await pool().query('UPDATE run_value SET certificate_end = $3 WHERE run_id = $1 AND key = $2 AND sealed = $4', [
    ...[found.runId, found.key, end, found.sealed],
  ]);
  return end || null;
}

async function newestKubeconfig(runId: string) {
  const { rows } = await pool().query<{ runId: string; key: string; sealed: string; end: number | null }>(
    `SELECT value.run_id AS "runId", value.key, value.sealed, value.certificate_end::float8 AS end FROM run made
     JOIN run ON run.plan_id = made.plan_id AND run.number >= made.number AND NOT EXISTS (
       SELECT 1 FROM run next WHERE next.plan_id = made.plan_id AND next.kind = made.kind
         AND next.number > made.number AND next.number <= run.number)
     JOIN run_value value ON value.run_id = run.id AND value.key = ${kubeconfigKey}
     WHERE made.id = $1 ORDER BY run.number DESC LIMIT 1`,
    [runId],
  );
  return rows[0] ?? null;
}
