import { schedulable, withRole } from '../availability/holders';
import { hasMutatingPolicies } from '../kubernetes/failover';
import { storageClassOf } from '../kubernetes/storage-class';
import type { Plan } from '../schema';

/** The volume for uploaded packages and language runtimes. Rainbond's operator has no claim for them. */
export const packagesClaim = {
  component: 'rbd-chaos',
  name: 'rbd-packages',
  shared: true,
  gib: 20,
  percent: 4,
  leastGib: 4,
  variable: 'PACKAGES_DATA_STORAGE_REQUEST',
};

/** Why the builders of Rainbond 6.x can't mount one volume; null if they can. */
export function packageSharingObstacle(plan: Plan): 'storage' | 'policies' | 'tainted' | null {
  const { rainbond } = plan;
  if (!('sharedVolumes' in rainbond && rainbond.sharedVolumes && storageClassOf(plan)?.shared)) return 'storage';
  if (!hasMutatingPolicies(plan)) return 'policies';
  // Builders tolerate every taint, but storage drivers don't.
  const mounting = schedulable(plan);
  return withRole(plan, 'build').every((host) => mounting.includes(host)) ? null : 'tainted';
}

/**
 * Whether uploaded packages are on `packagesClaim`. This doesn't depend on the number of builders, so that adding or
 * removing one moves no data. Rainbond 5.17 has its own shared volume.
 */
export const sharesPackages = (plan: Plan): boolean => packageSharingObstacle(plan) === null;
