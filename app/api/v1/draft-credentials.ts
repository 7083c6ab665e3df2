import { loadInstalledState } from '@/lib/cluster/installed';
import { copySchedule } from '@/lib/operations/snapshots/copies/schedule';
import { credentialUses } from '@/lib/plan/credentials/credential-kinds';
import { allBackupSettings } from '@/lib/recovery/settings';
import { listPlans } from '@/lib/store/plans';

/**
 * Maps each credential that is in use to the uninstalled plan that is its only user. Null if a cluster, a second plan
 * or a backup destination depends on it.
 */
export async function draftPlansByCredential(): Promise<Map<string, string | null>> {
  const drafts = new Map<string, string | null>();
  const destinations: (object | null | undefined)[] = (await allBackupSettings()).map(({ target }) => target);
  for (const { id: planId, document, installed } of await listPlans()) {
    // A plan that a newer release wrote could use any credential.
    if (!document) return new Map();
    const running = installed ? (await loadInstalledState(planId))?.plan : undefined;
    for (const { id } of [...credentialUses(document), ...(running ? credentialUses(running) : [])])
      drafts.set(id, installed || (drafts.has(id) && drafts.get(id) !== planId) ? null : planId);
    destinations.push((await copySchedule.read(planId))?.settings);
  }
  for (const each of destinations) if (each && 'credential' in each) drafts.set(String(each.credential), null);
  return drafts;
}
