import { capabilityStatus, type StatusEvaluator, unknownStatus } from '@/lib/cluster/now/capability-status';
import { current } from '@/lib/cluster/reading';
import { type LonghornNode, longhornApi, readInventory } from './inventory';
import { findLeftovers } from './leftovers';
import { volumeHealth } from './volume-status';

/** Longhorn's default, which clusters from earlier releases have until their next install. */
const upstreamFreePercent = 25;

/** Early enough for either limit, and leaves room for a backup's clones. */
const warnFrom = 0.7;

/** Applies the two limits of Longhorn's replica scheduler to a node's disks. */
function allocatableOn({ spec, status }: LonghornNode, overProvisioningPercent: number, freePercent: number) {
  const total = { left: 0, of: 0 };
  for (const [name, disk] of Object.entries(status?.diskStatus ?? {})) {
    const { storageMaximum = 0, storageAvailable = 0, storageScheduled = 0 } = disk;
    const { allowScheduling, storageReserved = 0 } = spec?.disks?.[name] ?? {};
    const of = (Math.max(0, storageMaximum - storageReserved) * overProvisioningPercent) / 100;
    total.of += of;
    if (spec?.allowScheduling && allowScheduling && storageAvailable * 100 > storageMaximum * freePercent)
      total.left += Math.max(0, of - storageScheduled);
  }
  return total;
}

export const fetchLonghornStatus: NonNullable<StatusEvaluator['ask']> = async (api, signal) => {
  // An unreadable setting affects only the figures about space.
  const setting = (name: string, fallback: number) =>
    api.get<{ value?: string }>(`${longhornApi}/settings/${name}`, { signal }).then(
      ({ value }) => Number(value),
      () => fallback,
    );
  const [inventory, percent, freePercent] = await Promise.all([
    readInventory(api, signal),
    setting('storage-over-provisioning-percentage', 0),
    setting('storage-minimal-available-percentage', upstreamFreePercent),
  ]);
  const fullest = inventory.nodes.flatMap(({ metadata, status }) =>
    Object.values(status?.diskStatus ?? {})
      .flatMap(({ storageMaximum: of = 0, storageAvailable = 0 }) =>
        of > 0 ? [{ used: of - storageAvailable, of }] : [],
      )
      .toSorted((a, b) => b.used / b.of - a.used / a.of)
      .slice(0, 1)
      .map((disk) => [metadata.name, disk] as const),
  );
  const allocatable = inventory.nodes
    .map((node) => allocatableOn(node, percent, freePercent))
    .filter(({ of }) => of > 0);
  return {
    ...volumeHealth(inventory, freePercent),
    allocatable,
    disks: Object.fromEntries(fullest),
    limitPercent: 100 - freePercent,
    leftovers: findLeftovers(inventory)
      .filter(({ verdict }) => verdict !== 'needed')
      .map(({ host, claim }) => ({ host, claim })),
  };
};

/** Checks both nodes and volumes, because a recovered node is Ready long before its replicas are rebuilt. */
const status: StatusEvaluator = ({ readings: { objects, storage } }) => {
  const id = 'storage-io';
  const seen = current(objects);
  if (!seen) return unknownStatus(id, [objects]);
  const { ready, of, readyOn } = seen.longhorn;
  if (of === 0) return capabilityStatus(id, [objects], 'down', 'componentMissing', { name: 'Longhorn' });
  const volumes = current(storage);
  const limit = volumes?.limitPercent ?? 100 - upstreamFreePercent;
  const space = volumes?.fullHosts && { hosts: volumes.fullHosts.join(', '), limit };
  if (volumes?.state === 'down') {
    const platformClaims = (volumes.faulted ?? []).filter((claim) => claim.startsWith('rbd-system/')).join(' ');
    const values = { found: volumes.found, platformClaims, claims: volumes.faulted?.join(' ') ?? '', ...space };
    return capabilityStatus(id, [storage], 'down', space ? 'volumesNeedSpace' : 'volumesFaulted', values);
  }
  if (ready < of)
    return {
      ...capabilityStatus(id, [objects], ready === 0 ? 'down' : 'degraded', 'longhornHosts', { ready, of }),
      members: readyOn && [{ of, readyOn }, ...(volumes?.replicas ?? [])],
    };
  if (!volumes) return unknownStatus(id, [storage]);
  if (volumes.state === 'limited')
    return {
      ...capabilityStatus(id, [storage], 'degraded', space ? 'replicasNeedSpace' : 'volumesDegraded', {
        found: volumes.found,
        ...space,
      }),
      members: volumes.replicas,
    };
  const full = Object.entries(volumes.disks ?? {}).filter(([, { used, of }]) => used / of >= warnFrom);
  const found = full.map(([node, { used, of }]) => `${node} ${Math.floor((100 * used) / of)} %`).join(', ');
  const overLimit = full.flatMap(([node, { used, of }]) => (100 * used >= limit * of ? [node] : [])).join(', ');
  if (found) return capabilityStatus(id, [storage], 'degraded', 'volumeDisksFull', { found, limit, overLimit });
  return capabilityStatus(id, [objects, storage], 'up', 'longhornHosts', { ready, of });
};
status.ask = fetchLonghornStatus;
export default status;
