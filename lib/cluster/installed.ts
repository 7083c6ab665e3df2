import { migratePlan } from '@/lib/plan/document/migrate-plan';
import { withoutHost } from '@/lib/plan/hosts/without-host';
import { type Versions, withVersions } from '@/lib/plan/releases/with-versions';
import type { Plan } from '@/lib/plan/schema';
import { type Primaries, withPrimaries } from '@/lib/plan/with-primary';
import { kubeconfigKey } from '@/lib/runs/kubeconfig-key';
import { runKubeconfig } from '@/lib/runs/runs';
import type { RunState } from '@/lib/runs/view';
import { clusterCreationActions } from '@/lib/store/cluster-proof';
import { pool } from '@/lib/store/pool';
import { kindsThatLeave } from '@/lib/store/run-kinds';
import { installedFixes } from './installed-fixes';
import { demotedHosts, hostsInMaintenance } from './maintenance';

/** The run that installed a plan's cluster, and the installed configuration. */
export type Installed = {
  planId: string;
  runId: string;
  number: number;
  /** `succeeded` if the install finished. In any other state, the cluster exists but some steps remain. */
  state: RunState;
  /** The plan as installed, updated for later Rainbond uninstalls, host removals, upgrades and switchovers. */
  plan: Plan;
  /** Hosts removed by later runs. */
  removed: string[];
  /** Versions from later upgrades; each is null if not upgraded. */
  upgradedTo: Versions;
  /** Number of the later run that uninstalled Rainbond, or null. */
  uninstalledBy: number | null;
  /** See `hasFix`. Null until an install has succeeded. */
  fixes: string[] | null;
  /** Hosts in maintenance mode. */
  maintenance?: string[];
  /** Hosts that left maintenance mode without getting their VRRP priority or MySQL election weight back. */
  demoted?: string[];
  /** The latest plan revision that matches the cluster. */
  revision: number;
  /** Milliseconds since the epoch. */
  startedAt: number;
  /** Null while the run is running. */
  finishedAt: number | null;
};

type Row = {
  id: string;
  number: number;
  state: RunState;
  revision: number;
  startedAt: number;
  finishedAt: number | null;
  uninstalledBy: number | null;
  removed: string[];
  upgradedTo: Versions;
  primaries: Primaries;
  document: unknown;
};

/** An install counts once its nodes are Ready, even if later steps fail. It must have a kubeconfig to be reachable. */
const madeOne = `run.kind = ANY($3) AND EXISTS (
  SELECT 1 FROM run_value value
  WHERE value.run_id = run.id AND value.key = ${kubeconfigKey}) AND (run.state = 'succeeded' OR EXISTS (
  SELECT 1 FROM attempt WHERE attempt.run_id = run.id AND attempt.state IN ('succeeded', 'satisfied')
    AND split_part(attempt.step_id, '/', 1) = ANY($2)))`;

/**
 * Compare timestamps, because retrying an install can reinstall Rainbond after an uninstall with a higher run number.
 */
const afterItsSteps = `later.finished_at >= coalesce(
  (SELECT max(attempt.started_at) FROM attempt WHERE attempt.run_id = run.id), '-infinity')`;

/**
 * The cluster from the plan's latest install, finished or not; null if none was created or after a reset.
 *
 * @throws PlanDocumentError if a newer Slipway wrote the revision
 */
export async function loadInstalledState(planId: string): Promise<Installed | null> {
  const newest = (part: keyof Versions | keyof Primaries) =>
    `(array_agg(later.runbook -> '${part}' ORDER BY later.number DESC) FILTER (WHERE later.runbook ? '${part}'))[1]`;
  const epoch = (column: string) => `(extract(epoch FROM ${column}) * 1000)::float8`;
  const { rows } = await pool().query<Row>(
    `SELECT run.id, run.number, run.state, greatest(run.plan_revision, since.revision, upgraded.revision) AS revision, ${epoch('coalesce(run.started_at, run.created_at)')} AS "startedAt",
       ${epoch('run.finished_at')} AS "finishedAt", revision.document,
       (SELECT max(later.number) FROM run later WHERE later.plan_id = run.plan_id AND later.number > run.number
          AND later.kind = ANY($4) AND later.state = 'succeeded' AND ${afterItsSteps}) AS "uninstalledBy",
       since.removed, upgraded.versions AS "upgradedTo", upgraded.primaries
     FROM run JOIN plan_revision revision ON revision.plan_id = run.plan_id AND revision.number = run.plan_revision
       CROSS JOIN LATERAL (
         SELECT max(later.plan_revision) AS revision, coalesce(array_agg(host ORDER BY later.number), '{}') AS removed
         FROM run later CROSS JOIN LATERAL jsonb_array_elements_text(later.runbook -> 'removes') AS host
         WHERE later.plan_id = run.plan_id AND later.number > run.number AND later.kind = ANY($5)
           AND later.state = 'succeeded' AND ${afterItsSteps}) since
       CROSS JOIN LATERAL (
         SELECT max(later.plan_revision) AS revision,
           jsonb_build_object('mysqlPrimary', ${newest('mysqlPrimary')}, 'nfsPrimary', ${newest('nfsPrimary')}) AS primaries,
           jsonb_build_object('kubernetes', ${newest('kubernetes')}, 'rainbond', ${newest('rainbond')}) AS versions
         FROM run later WHERE later.plan_id = run.plan_id AND later.number > run.number AND later.kind = ANY($6)
           AND later.state = 'succeeded' AND ${afterItsSteps}) upgraded
     WHERE run.plan_id = $1 AND ${madeOne} AND NOT EXISTS (
       SELECT 1 FROM run later WHERE later.plan_id = run.plan_id AND later.number > run.number AND later.kind = ANY($7)
         AND later.state = 'succeeded')
     ORDER BY run.number DESC LIMIT 1`,
    [
      ...[
        planId,
        clusterCreationActions,
        kindsThatLeave.cluster,
        kindsThatLeave['no-rainbond'],
        kindsThatLeave['fewer-hosts'],
      ],
      [...kindsThatLeave['newer-versions'], ...kindsThatLeave['other-primary']],
      kindsThatLeave['no-cluster'],
    ],
  );
  const row = rows[0];
  if (!row) return null;
  const { id: runId, document, primaries, ...rest } = row;
  const left = rest.removed.reduce(withoutHost, migratePlan(document));
  const plan = withPrimaries(withVersions(left, rest.upgradedTo), primaries);
  const [fixes, maintenance, demoted] = await Promise.all([
    installedFixes(planId),
    hostsInMaintenance(planId, rest.number),
    demotedHosts(planId, rest.number, plan),
  ]);
  return {
    planId,
    runId,
    ...rest,
    fixes,
    maintenance: maintenance.filter((host) => !rest.removed.includes(host)),
    demoted: demoted.filter((host) => !maintenance.includes(host)),
    plan: rest.uninstalledBy === null ? plan : { ...plan, rainbond: { kind: 'none' } },
  };
}

/** An installed cluster and its kubeconfig, which is a secret. */
export type ClusterWithKubeconfig = { installed: Installed; kubeconfig: string };

/** The new or existing cluster of the plan's latest install, finished or not; null if there is none. */
export async function madeCluster(planId: string): Promise<ClusterWithKubeconfig | null> {
  const installed = await loadInstalledState(planId);
  const kubeconfig = installed && (await runKubeconfig(installed.runId));
  return installed && kubeconfig !== null ? { installed, kubeconfig } : null;
}
