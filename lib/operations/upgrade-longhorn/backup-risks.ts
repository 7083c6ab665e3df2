import { claimOf, type Volume } from '@/lib/modules/storage/longhorn/inventory';
import { backupsOfCluster } from '@/lib/recovery/last-good-backup';
import { isPartial } from '@/lib/recovery/manifest';
import { backupSettings, isDamaged } from '@/lib/recovery/settings';
import type { ReviewMessage } from '../prepared';
import { inspectVolumes } from '../volumes/inspect';
import { nameOf } from '../volumes/steps';

const hours = 24;

/** Upstream requires a backup of every volume. Users may have their own, so a missing one is a risk that they can accept. */
export async function backupRisks(planId: string, volumes: Volume[]): Promise<ReviewMessage[]> {
  if (volumes.length === 0) return [];
  const settings = await backupSettings(planId);
  const usable = settings?.target && !isDamaged(settings) ? backupsOfCluster(planId, settings.catalog) : [];
  const backup = usable.find((each) => !isPartial(each) && Date.now() - each.at < hours * 3600_000);
  if (!backup) return [{ text: 'risk.backup', values: { hours } }];
  const claims = await inspectVolumes(planId);
  const disposable = 'problem' in claims ? [] : claims.leftOut.filter(({ why }) => why === 'disposable');
  const covered = new Set([...backup.volumes, ...disposable].map(nameOf));
  const names = volumes.map(claimOf).filter((name) => !covered.has(name));
  return names.length > 0 ? [{ text: 'risk.unsaved', values: { names } }] : [];
}
