import { conditionOf, type LonghornNode } from './inventory';

export type DiskRoom = {
  node: string;
  replicas: string[];
  /** False if the disk or its node is down, cordoned or disabled. */
  eligible: boolean;
  /** Bytes that can be written before the disk reaches its minimal available space. */
  spare: number;
  /** Bytes of volume size left below the over-provisioning limit. */
  unallocated: number;
};

/** Reads the two limits of Longhorn's `IsSchedulableToDisk`, and returns a function that applies them to a node. */
export async function diskRoomReader(setting: (name: string) => Promise<{ value: string }>, marginPercent = 0) {
  const share = async (name: string) => Number((await setting(`storage-${name}-percentage`)).value) / 100;
  const [minimal, allocatable] = await Promise.all([share('minimal-available'), share('over-provisioning')]);
  return ({ metadata, spec, status }: LonghornNode): DiskRoom[] =>
    Object.entries(status?.diskStatus ?? {}).map(([id, disk]) => {
      const { storageMaximum = 0, storageAvailable = 0, storageScheduled = 0 } = disk;
      const { allowScheduling, storageReserved = 0 } = spec?.disks?.[id] ?? {};
      const conditions = [conditionOf(status, 'Ready'), conditionOf(status, 'Schedulable'), conditionOf(disk, 'Ready')];
      const down = conditions.some((condition) => condition && condition.status !== 'True');
      return {
        node: metadata.name,
        replicas: Object.keys(disk.scheduledReplica ?? {}),
        eligible: !down && spec?.allowScheduling !== false && allowScheduling !== false,
        spare: storageAvailable - storageMaximum * (minimal + marginPercent / 100),
        unallocated: (storageMaximum - storageReserved) * allocatable - storageScheduled,
      };
    });
}
