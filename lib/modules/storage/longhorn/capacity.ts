import { hostId, schedulable } from '@/lib/plan/availability/holders';
import type { FactsByHost } from '@/lib/plan/facts';
import { dataFilesystem, dataPaths } from '@/lib/plan/hosts/data-folder';
import { diskWarningPercent } from '@/lib/plan/hosts/disk-needs';
import { replicatedCapacity } from '@/lib/plan/hosts/replicated-capacity';
import { claimsOnHostDisks } from '@/lib/plan/rainbond/database-placement';
import { rainbondClaims } from '@/lib/plan/rainbond/rainbond-claims';
import type { Plan } from '@/lib/plan/schema';
import { allocatableGib, dataFolder } from './room';

/** Rainbond's size for a volume when the user enters none. */
const volumeGib = 10;
/** An allowance for images, archives, etcd and MySQL where they share Longhorn's file system. */
const platformGib = 15;

export type PlannedCapacity = {
  /** Application volumes of `volumeGib` that fit beside Rainbond's, a backup's clones and a restore's copy. */
  volumes: number;
  volumeGib: number;
  /** Data in all volumes, including Rainbond's, at which the disks are `percent` full. */
  dataGib: number;
  percent: number;
};

/** Longhorn's file system on each storage host; null for a host without facts. */
export function plannedDisks(plan: Plan, facts: FactsByHost) {
  const holders = schedulable(plan);
  return plan.hosts
    .filter((_, index) => holders.includes(hostId(index)))
    .map((host) => {
      const known = facts[host.name];
      const disk = known && dataFilesystem(plan, host, known, dataFolder);
      if (!disk) return null;
      const shared = dataFilesystem(plan, host, known, dataPaths.images)?.mount === disk.mount;
      const freeGib = disk.availableBytes / 2 ** 30 - (shared ? platformGib : 0);
      return { host: host.name, mount: disk.mount, sizeGib: disk.sizeBytes / 2 ** 30, freeGib };
    });
}

/** What Longhorn will hold after a first install. Null for other storage, or until all its hosts have facts. */
export function plannedCapacity(plan: Plan, facts: FactsByHost): PlannedCapacity | null {
  const { storage } = plan;
  if (storage.kind !== 'longhorn') return null;
  const disks = plannedDisks(plan, facts);
  if (disks.length === 0 || !disks.every((disk) => disk !== null)) return null;
  const own = claimsOnHostDisks(plan) ? rainbondClaims(plan, facts).map(({ gib }) => gib) : [];
  // A backup clones two volumes at once, and a restore adds a copy.
  const temporary = [Math.max(volumeGib, ...own), volumeGib, volumeGib];
  const taken = [...own, ...temporary].reduce((sum, gib) => sum + gib, 0);
  const allocatable = disks
    .map(({ sizeGib }) => allocatableGib(storage, sizeGib))
    // A replica can't span disks, so the remainders of several disks don't add up.
    .map((gib) => (disks.length > storage.replicas ? gib - (gib % volumeGib) : gib));
  const writable = disks.map(({ sizeGib, freeGib }) =>
    Math.max(0, freeGib - (sizeGib * (100 - diskWarningPercent)) / 100),
  );
  return {
    volumes: Math.max(0, Math.floor((replicatedCapacity(allocatable, storage.replicas) - taken) / volumeGib)),
    volumeGib,
    dataGib: Math.floor(replicatedCapacity(writable, storage.replicas)),
    percent: diskWarningPercent,
  };
}
