import type { InstallFix } from '@/lib/plan/releases/install-fixes';
import { pool } from '@/lib/store/pool';
import { kindsThatLeave } from '@/lib/store/run-kinds';

/** Whether a successful install has applied this fix to the cluster. */
export const hasFix = ({ fixes }: { fixes: readonly string[] | null }, fix: InstallFix): boolean =>
  fixes?.includes(fix) ?? false;

/**
 * The fixes of the cluster's last successful install; null until one has succeeded. An install doesn't count once etcd was restored
 * to an earlier snapshot, because most fixes are Kubernetes objects.
 */
export async function installedFixes(planId: string): Promise<string[] | null> {
  const later = `SELECT 1 FROM run later WHERE later.plan_id = $1 AND later.number > run.number AND later.state = 'succeeded'`;
  const { rows } = await pool().query<{ fixes: string[] }>(
    `SELECT CASE WHEN undone THEN '[]' ELSE coalesce(runbook -> 'fixes', '[]') END AS fixes FROM (
       SELECT runbook, EXISTS (${later} AND later.kind = 'restore-etcd'
         AND (later.runbook ->> 'restoresTo')::float8 < extract(epoch FROM run.finished_at) * 1000) AS undone
       FROM run WHERE plan_id = $1 AND kind = ANY($2) AND state = 'succeeded' AND NOT EXISTS (${later} AND later.kind = ANY($3))
       ORDER BY undone, number DESC LIMIT 1) install`,
    [planId, kindsThatLeave.cluster, kindsThatLeave['no-cluster']],
  );
  return rows[0]?.fixes ?? null;
}
