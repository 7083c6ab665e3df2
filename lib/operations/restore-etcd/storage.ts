import { loadHistory } from '@/lib/cluster/history/load-history';
import { changedEtcdUntil } from '@/lib/cluster/history/past-run';
import { askCluster } from '@/lib/cluster/open-reader';
import { traitsOf } from '@/lib/modules/of-plan';
import type { Plan } from '@/lib/plan/schema';
import type { Section } from '../prepared';

type Replica = {
  metadata: { creationTimestamp: string };
  spec: { volumeName: string; healthyAt?: string; failedAt?: string };
};

/** Volumes with a replica that was created, was rebuilt or failed after this moment. */
export function volumesChangedSince(replicas: Replica[], moment: number): string[] {
  const changed = replicas.filter(({ metadata, spec }) =>
    [metadata.creationTimestamp, spec.healthyAt, spec.failedAt].some((time) => Date.parse(time ?? '') > moment),
  );
  return [...new Set(changed.map(({ spec }) => spec.volumeName))].sort();
}

/**
 * Risks for storage that records replica health in etcd. Tolerates an unreachable API, which is common before a
 * restore.
 */
export async function storageRisks(planId: string, { storage }: Plan, moment: number): Promise<Section[]> {
  const { stateInEtcd } = traitsOf('storage', storage.kind);
  if (!stateInEtcd) return [];
  const replicas = await askCluster(planId, (api) =>
    api.list<Replica>(stateInEtcd.replicas, { deadlineMs: 10_000 }),
  ).catch(() => null);
  const names = volumesChangedSince(replicas ?? [], moment);
  const downgrades = (await loadHistory(planId))
    .filter((run) => run.kind === 'upgrade-longhorn' && changedEtcdUntil(run) > moment)
    .some(({ attempts }) => attempts.some(({ action, acted }) => action === 'longhorn' && acted));
  const lines = [
    ...(downgrades ? [{ text: 'storage.downgrade' }] : []),
    { text: 'storage.why' },
    ...(names.length > 0 ? [{ text: 'storage.changed', values: { names } }] : []),
    // Deleted replicas and volumes leave no trace, so an empty list proves nothing.
    { text: replicas ? 'storage.undetected' : 'storage.unknown' },
  ];
  return [{ title: { text: 'storage.title' }, lines }];
}
