import { migratePlan } from '@/lib/plan/document/migrate-plan';
import { storageReleaseChange } from '@/lib/plan/releases/storage-release';
import { withVersions } from '@/lib/plan/releases/with-versions';
import type { Plan } from '@/lib/plan/schema';
import type { Step } from '@/lib/runbook/runbook';
import { clusterCreationRunFilter } from '@/lib/store/cluster-proof';
import { db } from '@/lib/store/db';
import { pool } from '@/lib/store/pool';
import { loadHistory } from './history/load-history';
import { isInstall, type PastRun, reached, runsSince } from './history/past-run';
import { type Installed, loadInstalledState } from './installed';

function networkOf({ kubernetes }: Plan) {
  const { podCidr, serviceCidr, nodeCidrMaskSize, clusterDomain, flannelBackend, vxlanPort } = kubernetes;
  return { podCidr, serviceCidr, nodeCidrMaskSize, clusterDomain, flannelBackend, vxlanPort };
}

/**
 * The baseline after a first install failed before its nodes were Ready: the plan with the settings that kubeadm init
 * already applied. Null if no control plane was created.
 */
export async function partialBaseline(planId: string, plan: Plan): Promise<Plan | null> {
  const created = creationPlan(runsSince(await loadHistory(planId), 'no-cluster'));
  if (!created) return null;
  const { encryptSecrets, reserveMemory, overrides } = created.kubernetes;
  return {
    ...plan,
    entry: { ...plan.entry, api: created.entry.api },
    kubernetes: { ...plan.kubernetes, ...networkOf(created), encryptSecrets, reserveMemory, overrides },
  };
}

/**
 * Returns the baseline for plan edits: the latest install's plan, adjusted to the settings that were actually applied.
 */
export async function baselineOf(installed: Installed): Promise<Plan> {
  const { planId, plan, state } = installed;
  const runs = runsSince(await loadHistory(planId), 'no-cluster').filter(({ number }) => number <= installed.number);
  // Use the CIDRs from the install that created the cluster: earlier releases accepted changes without applying them.
  const kubernetes = { ...plan.kubernetes, ...networkOf(creationPlan(runs) ?? plan) };
  if (state === 'succeeded') return { ...plan, kubernetes };

  // Ignore services that an unfinished install never started, so that a wrong port or server can still be corrected.
  const platform = 'rainbond-components';
  const withStorage = newestInstall(runs, ['nfs-proof', platform]);
  const withRainbond = newestInstall(runsSince(runs, 'no-rainbond'), [platform]);
  const working = withRainbond !== null && withRainbond.rainbond.kind !== 'none';
  // Until a migration has switched Rainbond over, its data is still in the old database.
  const withDatabase = newestInstall(runs, [working ? 'mysql-migrate-switch' : 'mysql-databases', platform]);
  return {
    ...plan,
    kubernetes,
    name: (withDatabase ?? plan).name,
    // The storage may have been upgraded since that install.
    storage: withStorage
      ? withVersions(withStorage, { storage: storageReleaseChange(withStorage, plan)?.to ?? null }).storage
      : { kind: 'none' },
    database: withDatabase?.database ?? { kind: 'built-in' },
    // Use `plan`, because it includes the Rainbond version from any later upgrade.
    rainbond: working ? plan.rainbond : { kind: 'none' },
  };
}

/** The plan of the latest install that completed one of these steps. */
function newestInstall(runs: PastRun[], actions: string[]): Plan | null {
  return planOf(runs.findLast((run) => isInstall(run) && reached(run, actions)));
}

/** The plan of the latest install in which kubeadm created the cluster. */
function creationPlan(runs: PastRun[]): Plan | null {
  return planOf(
    runs.findLast(({ attempts }) =>
      attempts.some(({ action, state }) => action === 'kubeadm-init' && state === 'succeeded'),
    ),
  );
}

const planOf = (run: PastRun | undefined): Plan | null => (run ? migratePlan(run.document) : null);

/** The installed state of every other plan that has a cluster. */
export async function otherClusters(planId: string): Promise<Plan[]> {
  const plans = await db().plan.findMany({
    where: { id: { not: planId }, runs: { some: clusterCreationRunFilter } },
    select: { id: true },
    orderBy: { name: 'asc' },
  });
  // Skip unreadable plans written by a newer Slipway. The ownership check on their hosts still rejects other plans.
  const found = await Promise.all(plans.map(({ id }) => loadInstalledState(id).catch(() => null)));
  return found.flatMap((installed) => installed?.plan ?? []);
}

/** The steps of the plan's last successful install. */
export async function installedSteps(planId: string): Promise<Step[]> {
  const { rows } = await pool().query<{ steps: Step[] | null }>(
    `SELECT runbook -> 'steps' AS steps FROM run
     WHERE plan_id = $1 AND kind IN ('install', 'restore-platform') AND state = 'succeeded' ORDER BY number DESC LIMIT 1`,
    [planId],
  );
  return rows[0]?.steps ?? [];
}
