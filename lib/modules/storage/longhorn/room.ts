import type { Filesystem } from '@/lib/plan/hosts/filesystem-of';
import type { ModuleSettings } from '../../module';

type Longhorn = ModuleSettings<'storage', 'longhorn'>;

/** Longhorn's data folder on each host. A dedicated disk is mounted here. */
export const dataFolder = '/var/lib/longhorn';

/**
 * The over-provisioning percentage without production settings. Few hosts could otherwise fit Rainbond's default claims
 * of 405 GiB.
 */
export const legacyOverProvisioningPercent = 1000;

/**
 * Longhorn allocates a volume's full size, and most volumes are nearly empty. This lets a 100 GB disk hold ten default
 * volumes beside Rainbond's, a backup's clones and a restore's copy. The disk alerts cover real use.
 */
const defaultOverProvisioningPercent = 300;

/**
 * Memory for all of Longhorn's pods on a node, in MiB. The manager requests it, because Longhorn has no setting for the
 * instance manager's request, and a kubelet reservation would shrink the cgroup that these pods run in.
 * The busiest of three nodes used 473 MiB with seven volumes. Twice that allows for ten application volumes and a failed node.
 */
export const nodeMemoryMib = 1024;

/** Returns the maximum total volume size per disk, as a percentage of usable space. */
export const overProvisioningOf = ({ overProvisioningPercent, productionSettings }: Longhorn): number =>
  overProvisioningPercent ?? (productionSettings ? defaultOverProvisioningPercent : legacyOverProvisioningPercent);

/** Longhorn's default for reserved disk space. */
const reservedPercent = 30;

/** With less free disk space, Longhorn doesn't create or rebuild a replica, nor salvage one after a power cut. */
export const freePercent = 10;

/** File system size in GiB that `dataFolder` needs for Longhorn to schedule replicas of this size. */
export const neededGib = (storage: Longhorn, copiesGib: number): number =>
  Math.ceil((copiesGib * 100 * 100) / ((100 - reservedPercent) * overProvisioningOf(storage)));

/** Total size in GiB of the replicas that Longhorn schedules on a file system. */
export const allocatableGib = (storage: Longhorn, sizeGib: number): number =>
  (sizeGib * (100 - reservedPercent) * overProvisioningOf(storage)) / (100 * 100);

/** Disk space left for images, clones and rebuilds when sizing claims and checking a platform restore. */
const headroomPercent = 25;

/** GiB of data that volumes can safely write to a file system. */
export const usableGib = ({ sizeBytes, availableBytes }: Filesystem): number =>
  Math.max(
    0,
    Math.min((sizeBytes * (100 - reservedPercent)) / 100, availableBytes - (sizeBytes * headroomPercent) / 100) /
      2 ** 30,
  );
