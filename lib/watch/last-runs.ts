import { pool } from '@/lib/store/pool';
import { readOnlyKinds } from '@/lib/store/run-kinds';
import type { PlannedWork } from './planned';

type LastRun = { number: number; kind: string; state: string; finishedAt: number | null };

/** The latest activity of a plan that has at least one operation run. */
export type PlanActivity = {
  id: string;
  name: string;
  /** The newest run that can change the cluster. */
  operation: LastRun;
  /** A key that changes whenever a run starts or ends. */
  newest: string;
};

/** Loads the activity of one plan or all plans in a single query. */
export async function activityOf(planId: string | null = null): Promise<PlanActivity[]> {
  const { rows } = await pool().query<PlanActivity>(
    `SELECT plan.id, plan.name, to_json(operation) AS operation,
       (SELECT number || ' ' || state FROM run WHERE plan_id = plan.id ORDER BY number DESC LIMIT 1) AS newest
     FROM plan CROSS JOIN LATERAL (
       SELECT number, kind, state, (extract(epoch FROM finished_at) * 1000)::float8 AS "finishedAt"
       FROM run WHERE plan_id = plan.id AND kind <> ALL($2) ORDER BY number DESC LIMIT 1) operation
     WHERE $1::text IS NULL OR plan.id = $1`,
    [planId, readOnlyKinds],
  );
  return rows;
}

/** Pods and members are still rejoining when an operation's last step ends. */
const settleMs = 120_000;

/** Step actions that disrupt a host or wait for it to recover. The step ID contains the host name. */
const interrupting = [
  ...['upgrade-drain', 'reboot', 'upgrade-return', 'drill-cut-off', 'drill-measure', 'container-runtime', 'kubelet'],
  ...['upgrade-etcd', 'upgrade-etcd-host', 'upgrade-control-plane', 'defragment-etcd', 'etcd-servers'],
  ...['enter-maintenance', 'end-maintenance', 'node-ready'],
  ...['renew-certificates', 'renew-etcd', 'renew-expired', 'renew-kubelet'],
  ...['configure-control-plane', 'configure-etcd', 'configure-kubelet', 'update-container-runtime', 'update-kubelet'],
];

/** Returns the plan's running or just finished operation and the hosts that it affects, or null if there is none. */
export async function workOf({ id, operation }: PlanActivity, now: number): Promise<PlannedWork | null> {
  const { number, kind, state, finishedAt } = operation;
  // After the clock is set back, finished work lies in the future. It must not silence alerts until then.
  const isRecent = (at: number) => Math.abs(now - at) < settleMs;
  if (state !== 'running' && (finishedAt === null || !isRecent(finishedAt))) return null;
  const { rows } = await pool().query<{ host: string; endedAt: number | null }>(
    `SELECT split_part(step_id, '/', 2) AS host, (extract(epoch FROM attempt.finished_at) * 1000)::float8 AS "endedAt"
     FROM attempt JOIN run ON run.id = run_id
     WHERE plan_id = $1 AND run.number = $2 AND act_started_at IS NOT NULL AND split_part(step_id, '/', 1) = ANY($3)
     UNION ALL
     SELECT jsonb_array_elements_text(runbook->'removes'), NULL FROM run
     WHERE plan_id = $1 AND number = $2 AND kind = 'remove-host'
     ORDER BY 2 DESC NULLS FIRST`,
    [id, number, interrupting],
  );
  const hosts = rows.filter(({ endedAt }) => endedAt === null || isRecent(endedAt)).map(({ host }) => host);
  return { kind, hosts: [...new Set(hosts)], recovering: rows.slice(0, 1).map(({ host }) => host) };
}
