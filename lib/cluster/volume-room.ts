import { traitsOf } from '@/lib/modules/of-plan';
import { diskWarningPercent } from '@/lib/plan/hosts/disk-needs';
import { replicatedCapacity } from '@/lib/plan/hosts/replicated-capacity';
import type { Plan } from '@/lib/plan/schema';
import type { StorageReading } from './readings';

export type VolumeCapacity = {
  /** Usable free capacity in bytes, accounting for replication. */
  left: number;
  of: number;
  /** Whether volumes reserve their full size, as on Longhorn, or consume only the space that their data uses. */
  reserved: boolean;
  /** Whether data already fills a disk to its warning level, so that more over-provisioning is no remedy. */
  disksFull?: boolean;
  /** Claims whose volumes can't be created for lack of capacity. */
  unplaced: string[];
};

/** Null while the capacity can't be read; undefined for storage that doesn't report it. */
export function computeVolumeCapacity(
  { storage }: Plan,
  reading: StorageReading | null,
): VolumeCapacity | null | undefined {
  const copies = traitsOf('storage', storage.kind).replication?.(storage as never);
  if (!copies) return undefined;
  const { allocatable = [], pool, disks = {}, unplaced = [] } = reading ?? {};
  if (pool) return { left: pool.left / copies, of: pool.of / copies, reserved: false, unplaced };
  if (allocatable.length === 0) return null;
  const total = (key: 'left' | 'of') =>
    replicatedCapacity(
      allocatable.map((node) => node[key]),
      copies,
    );
  const disksFull = Object.values(disks).some(({ used, of }) => 100 * used >= diskWarningPercent * of);
  return { left: total('left'), of: total('of'), reserved: true, disksFull, unplaced };
}
