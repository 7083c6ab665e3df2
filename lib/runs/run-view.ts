import type { Pool } from 'pg';
import { type Runbook, runbookSchema } from '@/lib/runbook/runbook';
import { isSkipped } from './reducer';
import type { AttemptView, RunView, StepView } from './view';
import { type AttemptRow, attemptsOf } from './worker/attempt-row';

const epoch = (column: string) => `(extract(epoch FROM ${column}) * 1000)::float8`;

const runColumns = `run.id, run.number, run.plan_id AS "planId", plan.name AS "planName", run.kind, run.version, run.state,
  ${epoch('run.created_at')} AS "createdAt", ${epoch('run.started_at')} AS "startedAt",
  ${epoch('run.finished_at')} AS "finishedAt", coalesce("user".name, run.created_by) AS "createdBy",
  run.cancel_requested_at IS NOT NULL AS "cancelRequested", run.last_seq AS "lastSeq",
  run.redacted_lines AS "redactedLines", run.cluster, run.interrupted_by AS "interruptedBy"`;
const runTables = `run JOIN plan ON plan.id = run.plan_id LEFT JOIN "user" ON "user".id = run.created_by`;

type RunRow = Omit<RunView, 'hosts' | 'phases' | 'steps' | 'hasKubeconfig'>;

/** Caches recent runbooks, which are immutable and can take milliseconds to parse. */
const parsed = new Map<string, Runbook>();
const keptRunbooks = 8;

/** The run's state for the UI; null if the run doesn't exist. */
export async function readRunView(pool: Pool, runId: string): Promise<RunView | null> {
  // Read the run's row first, so the remaining data is at least as new as its version.
  const { rows } = await pool.query<RunRow>(`SELECT ${runColumns} FROM ${runTables} WHERE run.id = $1`, [runId]);
  const run = rows[0];
  if (!run) return null;
  const runbook = await runbookOf(pool, runId);
  const [attempts, values] = await Promise.all([
    attemptsOf(pool, runId),
    pool.query<{ key: string }>(`SELECT key FROM run_value WHERE run_id = $1 AND key LIKE 'output:%'`, [runId]),
  ]);
  const kubeconfig = runbook.watch && `output:${runbook.watch.kubeconfigOutput}`;
  return {
    ...run,
    // Runs from earlier releases stored no Rainbond state.
    cluster: run.cluster && { ...run.cluster, rainbond: run.cluster.rainbond ?? null },
    hosts: runbook.hosts,
    phases: runbook.phases,
    steps: stepViews(runbook, attempts),
    ...(!runbook.watch && { unwatched: true as const }),
    hasKubeconfig: values.rows.some(({ key }) => key === kubeconfig),
  };
}

function stepViews(runbook: Runbook, attempts: AttemptRow[]): StepView[] {
  const byStep = Map.groupBy(attempts, (attempt) => attempt.stepId);
  return runbook.steps.map((step) => {
    const own = (byStep.get(step.id) ?? []).toSorted((a, b) => a.number - b.number);
    const current = own.at(-1);
    return {
      id: step.id,
      action: step.action,
      phase: step.phase,
      host: step.host,
      title: step.title,
      needs: step.needs,
      ...(step.throttled && { throttled: true }),
      ...(step.precedes && { spared: true }),
      ...(isSkipped(step, current)
        ? { skipped: true }
        : step.skippable && current?.state === 'failed' && { skippable: true }),
      uploadBytes: [...step.uploads, ...(step.downloads ?? [])].reduce((sum, upload) => sum + upload.sizeBytes, 0),
      estimateSeconds: step.estimateSeconds,
      state: current?.state ?? 'waiting',
      attempts: own.length === 1 && current?.state === 'waiting' ? [] : own.map(attemptView),
    };
  });
}

function attemptView({ stepId: _step, outputOffset: _offset, ...attempt }: AttemptRow): AttemptView {
  return attempt;
}

async function runbookOf(pool: Pool, runId: string): Promise<Runbook> {
  const known = parsed.get(runId);
  if (known) return known;
  const { rows } = await pool.query<{ runbook: unknown }>('SELECT runbook FROM run WHERE id = $1', [runId]);
  const runbook = runbookSchema.parse(rows[0]?.runbook);
  const oldest = parsed.size >= keptRunbooks ? parsed.keys().next().value : undefined;
  if (oldest) parsed.delete(oldest);
  parsed.set(runId, runbook);
  return runbook;
}

export type RunSummary = Pick<
  RunView,
  'id' | 'number' | 'planId' | 'planName' | 'kind' | 'state' | 'createdAt' | 'startedAt' | 'finishedAt' | 'createdBy'
> & { stepsDone: number; steps: number; partial?: boolean };

export type RunFilter = {
  planId?: string;
  kind?: string;
  state?: RunView['state'];
  /** Kinds whose partial runs are listed and filtered as `failed`. */
  failIfPartial?: string[];
  /** Only finished runs. */
  ended?: boolean;
  /** Pagination cursor: returns runs listed after the run with this ID. */
  before?: string;
  limit?: number;
};

const isPartial = `EXISTS (SELECT 1 FROM (SELECT DISTINCT ON (step_id) step_id, state, error FROM attempt WHERE run_id = run.id
    ORDER BY step_id, number DESC) latest
  WHERE latest.state = 'failed' AND (error ? 'skipped'
    OR run.runbook -> 'steps' @> jsonb_build_array(jsonb_build_object('id', step_id, 'optional', true))))`;

/** Lists runs, newest first. Steps are counted only for the returned page. */
export async function readRuns(pool: Pool, filter: RunFilter = {}) {
  const { planId, kind, state, ended, before, limit = 50, failIfPartial = [] } = filter;
  const reportedState = `CASE WHEN run.state = 'succeeded' AND run.kind = ANY($7) AND ${isPartial}
    THEN 'failed' ELSE run.state END`;
  const order = 'ORDER BY run.created_at DESC, run.number DESC, run.id DESC';
  const { rows } = await pool.query<RunSummary>(
    `SELECT run.id, run.number, run.plan_id AS "planId", plan.name AS "planName", run.kind, ${reportedState} AS state,
       ${epoch('run.created_at')} AS "createdAt", ${epoch('run.started_at')} AS "startedAt",
       ${epoch('run.finished_at')} AS "finishedAt", coalesce("user".name, run.created_by) AS "createdBy",
       (SELECT count(DISTINCT step_id)::int FROM attempt WHERE run_id = run.id) AS steps,
       (SELECT count(*)::int FROM attempt WHERE run_id = run.id AND state IN ('succeeded', 'satisfied')) AS "stepsDone",
       ${isPartial} AS partial
     FROM ${runTables} WHERE run.id IN (
       SELECT id FROM run WHERE ($1::text IS NULL OR plan_id = $1) AND ($3::text IS NULL OR kind = $3)
         AND ($4::text IS NULL OR ${reportedState} = $4) AND (NOT $5 OR finished_at IS NOT NULL)
         AND ($6::text IS NULL OR (created_at, number, id) < (SELECT created_at, number, id FROM run WHERE id = $6))
       ${order} LIMIT $2)
     ${order}`,
    [planId ?? null, limit, kind ?? null, state ?? null, ended ?? false, before ?? null, failIfPartial],
  );
  return rows;
}
