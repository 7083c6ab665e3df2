import type { Members } from '@/lib/cluster/members';
import type { StorageReading } from '@/lib/cluster/readings';
import { temporaryPrefix } from '../names';
import { claimOf, conditionOf, type Inventory, type Volume } from './inventory';

/** Longhorn also marks a new volume as faulted if none of its replicas fits on a disk. It never had data to lose. */
function isUnplaced({ status }: Volume): boolean {
  const { status: scheduled, message = '' } = conditionOf(status, 'Scheduled') ?? {};
  const noRoom = scheduled === 'False' && /insufficient storage|disks are unavailable/.test(message);
  return status?.robustness === 'faulted' && !Number(status.actualSize) && noRoom;
}

/** Longhorn reports no robustness for a detached volume, so its replicas are counted, once it has been written to. */
function isDegraded({ replicasOf, healthyOf }: Inventory, { metadata: { name }, spec, status }: Volume): boolean {
  if (status?.robustness !== 'unknown') return status?.robustness === 'degraded';
  const written = Number(status.actualSize) > 0 || replicasOf(name).some((replica) => replica.spec.healthyAt);
  return written && healthyOf(name).length < spec.numberOfReplicas;
}

/** While the kubelet reports disk pressure, Longhorn treats the node and its disks as not ready. */
const hostsUnderPressure = ({ nodes }: Inventory): string[] =>
  nodes
    .filter(({ status }) => conditionOf(status, 'Ready')?.message?.includes('KubeletHasDiskPressure'))
    .map(({ metadata }) => metadata.name);

/** After a power cut all replicas are marked as failed, and Longhorn salvages only those on schedulable disks. */
const hostsBlockingSalvage = (inventory: Inventory, { metadata }: Volume): string[] =>
  inventory
    .replicasOf(metadata.name)
    .filter(({ spec }) => spec.healthyAt)
    .filter(
      (replica) =>
        conditionOf(inventory.diskOf(replica), 'Schedulable')?.reason === 'DiskPressure' ||
        hostsUnderPressure(inventory).includes(replica.spec.nodeID),
    )
    .map(({ spec }) => spec.nodeID);

/** The hosts that could hold the missing replica, if all of them lack the space. */
function hostsBlockingRebuild(inventory: Inventory, { metadata, status }: Volume, freePercent: number): string[] {
  const healthy = inventory.healthyOf(metadata.name);
  const candidates = inventory.disks.filter(({ host }) => !healthy.some(({ spec }) => spec.nodeID === host));
  const fits = candidates.some(({ diskUUID, storageAvailable = 0, storageMaximum = 0 }) => {
    const reused = inventory.replicasOf(metadata.name).some(({ spec }) => spec.diskID === diskUUID);
    return (storageAvailable - (reused ? 0 : (status?.actualSize ?? 0))) * 100 > storageMaximum * freePercent;
  });
  return fits ? [] : [...candidates.map(({ host }) => host), ...hostsUnderPressure(inventory)];
}

function replicaPlacements({ healthyOf, replicasOf }: Inventory, volumes: Volume[]): Members[] {
  const all = volumes.map(({ metadata: { name }, spec: { numberOfReplicas } }) => {
    const readyOn = healthyOf(name).map(({ spec }) => spec.nodeID);
    const failedOn = replicasOf(name)
      .filter(({ spec }) => spec.failedAt && spec.nodeID && !readyOn.includes(spec.nodeID))
      .map(({ spec }) => spec.nodeID);
    return { of: numberOfReplicas, readyOn: readyOn.sort(), failedOn: failedOn.sort() };
  });
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
}

/** Names the faulted volumes, or else the degraded ones. Among them, those that only need disk space take precedence. */
export function volumeHealth(inventory: Inventory, freePercent: number): StorageReading {
  const volumes = inventory.volumes.filter(({ metadata }) => !metadata.name.startsWith(temporaryPrefix));
  const unplaced = volumes.filter(isUnplaced).map(claimOf);
  const faulted = volumes.filter((volume) => volume.status?.robustness === 'faulted' && !isUnplaced(volume));
  const down = faulted.length > 0;
  const affected = down ? faulted : volumes.filter((volume) => isDegraded(inventory, volume));
  const fullHostsOf = (volume: Volume) =>
    down ? hostsBlockingSalvage(inventory, volume) : hostsBlockingRebuild(inventory, volume, freePercent);
  const blocked = affected.filter((volume) => fullHostsOf(volume).length > 0);
  const names = (blocked.length > 0 ? blocked : affected).map(claimOf);
  return {
    state: down ? 'down' : names.length > 0 ? 'limited' : 'up',
    found: [...names.slice(0, 5), ...(names.length > 5 ? [`+${names.length - 5}`] : [])].join(', '),
    ...(down ? { faulted: faulted.map(claimOf) } : { replicas: replicaPlacements(inventory, affected) }),
    ...(blocked.length > 0 && { fullHosts: [...new Set(blocked.flatMap(fullHostsOf))].sort() }),
    ...(unplaced.length > 0 && { unplaced }),
  };
}
