import { createsCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import { internalAddressOf, type Plan } from '@/lib/plan/schema';
import { ownerParameters } from '@/lib/runbook/owner';
import { scriptHead } from '@/lib/runbook/step';
import { pool } from '@/lib/store/pool';
import { scriptFile } from '@/lib/text/script-file';

/**
 * A script that checks which cluster a host belongs to. Null for an existing cluster, whose hosts Slipway doesn't own.
 */
export async function ownershipScript(run: { id: string; planId: string }, plan: Plan, name: string) {
  const host = plan.hosts.find((each) => each.name === name);
  if (!host || !createsCluster(plan)) return null;
  const { rows } = await pool().query<{ kind: string; installedAt: number | null }>(
    `SELECT kind, (SELECT floor(extract(epoch FROM max(finished_at)))::float8 FROM run
       WHERE plan_id = $2 AND kind IN ('install', 'restore-platform') AND state = 'succeeded' AND runbook -> 'hosts' @> $3) AS "installedAt"
     FROM run WHERE id = $1`,
    [run.id, run.planId, JSON.stringify([{ name, address: internalAddressOf(host) }])],
  );
  const script = scriptFile('lib/runbook/foreign-owner.sh', {
    ...ownerParameters({ name: plan.name, id: run.planId }),
    root: '',
    installed_at: rows[0]?.installedAt ?? 0,
    // For preflight fixes, only a running cluster counts, because the fixes remove leftovers of old clusters.
    if_running: rows[0]?.kind === 'fix' ? 'yes' : 'no',
  });
  return scriptHead + script;
}
