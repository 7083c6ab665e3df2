type Conditions = { type: string; status: string }[] | null;
type DiskStatus = {
  storageMaximum?: number;
  storageAvailable?: number;
  storageScheduled?: number;
  scheduledReplica?: Record<string, number> | null;
  conditions?: Conditions;
};
export type NodeDisks = {
  metadata: { name: string };
  spec: { allowScheduling?: boolean; disks?: Record<string, { allowScheduling?: boolean; storageReserved?: number }> };
  status?: { conditions?: Conditions; diskStatus?: Record<string, DiskStatus> | null };
};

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

const fails = (conditions: Conditions | undefined, ...types: string[]) =>
  conditions?.some(({ type, status }) => types.includes(type) && status !== 'True');

/** Reads the two limits of Longhorn's `IsSchedulableToDisk`, and returns a function that applies them to a node. */
export async function diskRoomReader(setting: (name: string) => Promise<{ value: string }>, marginPercent = 0) {
  const share = async (name: string) => Number((await setting(`storage-${name}-percentage`)).value) / 100;
  const [minimal, allocatable] = await Promise.all([share('minimal-available'), share('over-provisioning')]);
  return ({ metadata, spec, status }: NodeDisks): DiskRoom[] =>
    Object.entries(status?.diskStatus ?? {}).map(([id, disk]) => {
      const { storageMaximum = 0, storageAvailable = 0, storageScheduled = 0 } = disk;
      const { allowScheduling, storageReserved = 0 } = spec.disks?.[id] ?? {};
      const down = fails(status?.conditions, 'Ready', 'Schedulable') || fails(disk.conditions, 'Ready');
      return {
        node: metadata.name,
        replicas: Object.keys(disk.scheduledReplica ?? {}),
        eligible: !down && spec.allowScheduling !== false && allowScheduling !== false,
        spare: storageAvailable - storageMaximum * (minimal + marginPercent / 100),
        unallocated: (storageMaximum - storageReserved) * allocatable - storageScheduled,
      };
    });
}
