import type { HostReplacementData } from '@/components/cluster/notices/replacement-notice';
import { allowed } from '@/lib/auth/permissions';
import { distributionOf } from '@/lib/modules/of-plan';
import { savePlanDocument } from '../../actions';
import { loadCluster } from './load-cluster';

/**
 * Loads the data for replacing hosts. Returns null if Slipway didn't install the hosts or the user lacks permission.
 */
export async function loadHostReplacementData(
  planId: string,
  user: Parameters<typeof allowed>[0],
): Promise<HostReplacementData | null> {
  const { stored, installed, plan } = await loadCluster(planId);
  if (!installed || !distributionOf(plan).made || !allowed(user, 'run:start') || !allowed(user, 'plan:write'))
    return null;
  return {
    removed: installed.lost,
    edited: { plan: stored.document, revision: stored.revision, save: savePlanDocument },
  };
}
