import { noTargetId } from '@/lib/cluster/health/claims';
import type { Problem } from '@/lib/cluster/health/problem';
import { backupsOfCluster } from '@/lib/recovery/last-good-backup';
import { contentOf, weaknessOf } from '@/lib/recovery/manifest';
import type { BackupSettings } from '@/lib/recovery/settings';

/** Reports a missing target, or each volume whose newest copy had a fallback or is a live copy of a database. */
export function volumeBackupProblems(
  planId: string,
  settings: Pick<BackupSettings, 'target' | 'catalog'> | null,
): Problem[] {
  const href = `/plans/${planId}/cluster/backups`;
  // These problems can last, so they must not keep the incident of a failed backup open.
  const common = { topic: 'volume-backups', severity: 'warning' } as const;
  if (!settings?.target) {
    const action = { name: 'backup-target', href } as const;
    return [{ ...common, id: noTargetId, kind: 'backup-no-target', values: {}, action, holdSeconds: 300 }];
  }
  const backups = backupsOfCluster(planId, settings.catalog);
  const [newest] = backups;
  const copies = backups.flatMap((backup) =>
    Object.entries(backup.parts).map(([part, saved]) => ({ ...contentOf(part, saved), saved, backup })),
  );
  return [...Map.groupBy(copies, ({ name }) => name)].flatMap(([volume, [copy]]): Problem[] => {
    const reason = copy && weaknessOf(copy.saved);
    // A partial backup doesn't resolve the problem. Deleting or excluding the claim does.
    if (!reason || !(copy.backup === newest || newest?.missing.some(({ name }) => name === volume))) return [];
    const { component, database = '', method = 'live' } = copy.saved;
    const values = {
      volume,
      name: component || volume,
      reason,
      method,
      database,
      live: database && method === 'live' ? 'yes' : 'no',
    };
    const action = { name: 'backup-methods', href } as const;
    return [{ ...common, id: `backup/method/${volume}`, kind: 'backup-method', values, action, holdSeconds: 0 }];
  });
}
