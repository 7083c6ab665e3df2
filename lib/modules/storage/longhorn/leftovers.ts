import { temporaryPrefix } from '../names';
import { claimOf, conditionOf, type Inventory } from './inventory';

/** Replica data on a running host that no volume uses. */
export type Leftover = {
  /** Deleting this Longhorn object deletes the data. */
  resource: 'orphans' | 'replicas';
  name: string;
  host: string;
  /** Its folder under `replicas/` on the disk. */
  directory: string;
  volume: string;
  claim: string;
  /**
   * - redundant: the volume has a healthy replica, or was a backup's clone;
   * - restored: the same, but by records that an etcd restore has rolled back;
   * - unknown: the volume was deleted, or is newer than a restored etcd snapshot;
   * - needed: the volume has no healthy replica.
   */
  verdict: 'redundant' | 'restored' | 'unknown' | 'needed';
};

/** Folders whose replica object was deleted while the host was off, or was lost in an etcd restore. */
function orphaned({ orphans, volumes, replicasOf, healthyOf }: Inventory, restoredAt: number[]): Leftover[] {
  return orphans.flatMap(({ metadata, spec, status }): Leftover[] => {
    const directory = spec.parameters?.DataName ?? '';
    const volume = /^([a-zA-Z0-9][\w.-]*)-[a-zA-Z0-9]{8}$/.exec(directory)?.[1];
    if (!volume || spec.orphanType !== 'replica' || conditionOf(status, 'DataCleanable')?.status !== 'True') return [];
    // Longhorn deletes an orphan's folder even if a replica uses it again.
    if (replicasOf(volume).some((replica) => replica.spec.dataDirectoryName === directory)) return [];
    const owner = volumes.find((each) => each.metadata.name === volume);
    function verdict(): Leftover['verdict'] {
      if (directory.startsWith(temporaryPrefix)) return 'redundant';
      if (!owner) return 'unknown';
      if (healthyOf(owner.metadata.name).length === 0) return 'needed';
      return restoredAt.some((at) => at < Date.parse(metadata.creationTimestamp ?? '')) ? 'restored' : 'redundant';
    }
    const claim = owner ? claimOf(owner) : volume;
    return [
      { resource: 'orphans', name: metadata.name, host: spec.nodeID, directory, volume, claim, verdict: verdict() },
    ];
  });
}

/** Failed replicas that have been replaced. Longhorn keeps them until the stale replica timeout. */
function replaced({ volumes, replicasOf, healthyOf, diskOf }: Inventory, restoredAt: number[]): Leftover[] {
  return volumes
    .filter(({ metadata, spec }) => healthyOf(metadata.name).length >= spec.numberOfReplicas)
    .flatMap((volume) =>
      replicasOf(volume.metadata.name)
        .filter((replica) => replica.spec.failedAt && diskOf(replica))
        .map(
          ({ metadata, spec }): Leftover => ({
            resource: 'replicas',
            name: metadata.name,
            host: spec.nodeID,
            directory: spec.dataDirectoryName ?? '',
            volume: spec.volumeName,
            claim: claimOf(volume),
            verdict: restoredAt.some((at) => at > Date.parse(spec.failedAt ?? '')) ? 'restored' : 'redundant',
          }),
        ),
    );
}

/** @param restoredAt the times of the cluster's etcd restores */
export const findLeftovers = (inventory: Inventory, restoredAt: number[] = []): Leftover[] =>
  [...orphaned(inventory, restoredAt), ...replaced(inventory, restoredAt)].toSorted(
    (a, b) => a.host.localeCompare(b.host) || a.directory.localeCompare(b.directory),
  );
