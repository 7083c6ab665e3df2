import { runKubeconfig } from '@/lib/runs/runs';
import { type Installed, installedOf } from './history/installed-of';
import { loadHistory } from './history/load-history';
import type { LiveVersions } from './versions/live-versions';

export type { Installed };

/**
 * The cluster from the plan's latest install, finished or not; null if none was created or after a reset.
 *
 * @throws PlanDocumentError if a newer Slipway wrote the revision
 */
export async function loadInstalledState(planId: string, live?: LiveVersions): Promise<Installed | null> {
  return installedOf(await loadHistory(planId), live);
}

/** An installed cluster and its kubeconfig, which is a secret. */
export type ClusterWithKubeconfig = { installed: Installed; kubeconfig: string };

/** The new or existing cluster of the plan's latest install, finished or not; null if there is none. */
export async function madeCluster(planId: string): Promise<ClusterWithKubeconfig | null> {
  const installed = await loadInstalledState(planId);
  const kubeconfig = installed && (await runKubeconfig(installed.runId));
  return installed && kubeconfig !== null ? { installed, kubeconfig } : null;
}
