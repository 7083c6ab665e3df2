import { isUpstreamRelease } from '@/lib/plan/releases/version';
import { restoredOnOutput } from '@/lib/runbook/kubernetes/version-output';
import { kubeconfigKey } from '@/lib/runs/kubeconfig-key';
import { pool } from '@/lib/store/pool';
import { kindsThatLeave } from '@/lib/store/run-kinds';
import { unseal } from '@/lib/store/seal';
import type { PastRun } from './past-run';

const kinds = [...Object.values(kindsThatLeave).flat(), 'restore-etcd', 'enter-maintenance', 'end-maintenance'];
const epoch = (column: string) => `(extract(epoch FROM ${column}) * 1000)::float8`;

/** The runs that determine what is installed, oldest first. */
export async function loadHistory(planId: string): Promise<PastRun[]> {
  // Materialize, so that each runbook of several megabytes is decompressed only once.
  const { rows } = await pool().query<PastRun>(
    `WITH summary AS MATERIALIZED (
       SELECT id, plan_id AS "planId", number, kind, state, plan_revision AS revision, runbook - 'steps' AS runbook,
         kind = ANY($3) AND runbook @> '{"steps": [{"action": "remove-clean"}]}' AS "cleansHost",
         ${epoch('coalesce(started_at, created_at)')} AS "startedAt", ${epoch('finished_at')} AS "finishedAt"
       FROM run WHERE plan_id = $1 AND kind = ANY($2))
     SELECT run.*, steps.*,
       (SELECT document FROM plan_revision WHERE plan_id = $1 AND number = run.revision AND run.kind = ANY($4)) AS document,
       EXISTS (SELECT 1 FROM run_value WHERE run_id = run.id AND key = ${kubeconfigKey}) AS "hasKubeconfig",
       (SELECT sealed FROM run_value WHERE run_id = run.id AND key = $5) AS "restoredOn"
     FROM summary run CROSS JOIN LATERAL (
       SELECT ${epoch('max(started_at)')} AS "lastStepAt", coalesce(json_agg(json_build_object(
         'action', split_part(step_id, '/', 1), 'host', split_part(step_id, '/', 2),
         'state', attempt.state, 'acted', act_started_at IS NOT NULL)), '[]') AS attempts
       FROM attempt WHERE run_id = run.id) steps
     ORDER BY run.number`,
    [
      planId,
      kinds,
      kindsThatLeave['fewer-hosts'],
      [...kindsThatLeave.cluster, ...kindsThatLeave['newer-versions']],
      `output:${restoredOnOutput}`,
    ],
  );
  return rows.map((run) => {
    const version = run.restoredOn ? unseal(run.restoredOn) : '';
    return { ...run, restoredOn: isUpstreamRelease(version) ? version : null };
  });
}
