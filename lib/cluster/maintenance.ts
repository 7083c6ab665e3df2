import type { Plan } from '@/lib/plan/schema';
import { pool } from '@/lib/store/pool';
import { kindsThatLeave } from '@/lib/store/run-kinds';

/**
 * The hosts in maintenance mode since the install with this run number. The state comes from the steps
 * `enter-maintenance/<host>` and `end-maintenance/<host>`, so it is known while the cluster is unreachable, and includes
 * every host that may be cordoned, even if the run then failed or was cancelled.
 */
export async function hostsInMaintenance(planId: string, installNumber: number): Promise<string[]> {
  const { rows } = await pool().query<{ host: string; kind: string }>(
    `SELECT DISTINCT ON (1) split_part(attempt.step_id, '/', 2) AS host, run.kind
     FROM run JOIN attempt ON attempt.run_id = run.id
     WHERE run.plan_id = $1 AND run.number > $2 AND run.kind IN ('enter-maintenance', 'end-maintenance')
       AND split_part(attempt.step_id, '/', 1) = run.kind AND (attempt.state IN ('succeeded', 'satisfied')
         OR (run.kind = 'enter-maintenance' AND attempt.act_started_at IS NOT NULL))
     ORDER BY 1, run.number DESC`,
    [planId, installNumber],
  );
  return rows.filter(({ kind }) => kind === 'enter-maintenance').map(({ host }) => host);
}

/**
 * The hosts whose VRRP priority or MySQL election weight maintenance has lowered and no run has restored. An install
 * rewrites keepalived.conf, but MySQL keeps its weight until the host is removed or reset.
 */
export async function demotedHosts(planId: string, installNumber: number, plan: Plan): Promise<string[]> {
  const lowered = async (lower: string, restore: string, after: number) => {
    const { rows } = await pool().query<{ host: string; action: string }>(
      `SELECT DISTINCT ON (host) host, action
       FROM run JOIN attempt ON attempt.run_id = run.id,
         split_part(step_id, '/', 1) action, split_part(step_id, '/', 2) host
       WHERE run.plan_id = $1 AND run.number > $2 AND run.kind IN ('enter-maintenance', 'end-maintenance')
         AND (action = $3 AND act_started_at IS NOT NULL OR action = $4 AND attempt.state = 'succeeded')
         AND NOT EXISTS (SELECT 1 FROM run later
           WHERE later.plan_id = $1 AND later.number > run.number AND later.state = 'succeeded'
             AND (later.kind = ANY($5) OR later.kind = ANY($6) AND later.runbook -> 'removes' ? host))
       ORDER BY host, run.number DESC`,
      [planId, after, lower, restore, kindsThatLeave['no-cluster'], kindsThatLeave['fewer-hosts']],
    );
    return rows.filter(({ action }) => action === lower).map(({ host }) => host);
  };
  const [vrrp, mysql] = await Promise.all([
    lowered('release-vips', 'restore-vip-priority', installNumber),
    lowered('demote-mysql', 'restore-mysql-weight', 0),
  ]);
  return plan.hosts
    .filter(({ name, roles }) => vrrp.includes(name) || (mysql.includes(name) && roles.includes('mysql')))
    .map(({ name }) => name);
}
