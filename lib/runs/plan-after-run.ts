import { isDeepStrictEqual } from 'node:util';
import type { PoolClient } from 'pg';
import { migratePlan } from '@/lib/plan/document/migrate-plan';
import { withoutHost } from '@/lib/plan/hosts/without-host';
import { withVersions } from '@/lib/plan/releases/with-versions';
import { withPrimaries } from '@/lib/plan/with-primary';
import type { Runbook } from '@/lib/runbook/runbook';

type Row = { planId: string; runRevision: number; revision: number; document: unknown; by: string };

/**
 * Updates the latest plan revision after a successful run: removed hosts, the first control plane, upgraded
 * versions, and MySQL and NFS primaries. Call it in the transaction that finishes the run, so both commit
 * together. If the plan has no other edits, the new revision matches the cluster and becomes the run's revision.
 */
export async function updatePlanAfterRun(client: PoolClient, runId: string, runbook: Runbook): Promise<void> {
  const { removes = [], begins, components, kubernetes, rainbond, storage, mysqlPrimary, nfsPrimary } = runbook;
  if (![...removes, begins, components, kubernetes, rainbond, storage, mysqlPrimary, nfsPrimary].some(Boolean)) return;
  const { rows } = await client.query<Row>(
    `SELECT plan.id AS "planId", run.plan_revision AS "runRevision", plan.revision, revision.document, run.created_by AS by
     FROM run JOIN plan ON plan.id = run.plan_id
       JOIN plan_revision revision ON revision.plan_id = plan.id AND revision.number = plan.revision
     WHERE run.id = $1 FOR UPDATE OF plan`,
    [runId],
  );
  const [row] = rows;
  if (!row) return;
  const { planId, runRevision, revision, by } = row;
  const plan = migratePlan(row.document);
  const left = removes.reduce(withoutHost, plan);
  const hosts = left.hosts.toSorted((a, b) => Number(b.name === begins) - Number(a.name === begins));
  const after = withPrimaries(withVersions({ ...left, hosts }, runbook), runbook);
  if (isDeepStrictEqual(after, plan)) return;
  const next = revision + 1;
  await client.query(
    `INSERT INTO plan_revision (plan_id, number, document, created_at, created_by)
     VALUES ($1, $2, $3, now() AT TIME ZONE 'utc', $4)`,
    [planId, next, JSON.stringify(after), by],
  );
  await client.query(
    `UPDATE plan SET revision = $2, updated_at = now() AT TIME ZONE 'utc', updated_by = $3 WHERE id = $1`,
    [planId, next, by],
  );
  if (runRevision === revision) await client.query('UPDATE run SET plan_revision = $2 WHERE id = $1', [runId, next]);
}
