/** Longhorn's folder on each host. An own disk is mounted here. */
export const dataFolder = '/var/lib/longhorn';

/**
 * Volumes take what is written to them, and Rainbond's claims ask for much more than it begins with. Longhorn promises up to so many percent
 * of what it may use; its own default, 100, would refuse Rainbond's claims on most hosts.
 */
export const overProvisioningPercent = 1000;
/** Longhorn's defaults: what it leaves of a disk to others, and how much has to be free for a new volume. */
const reservedPercent = 30;
export const freePercent = 25;

/** GiB that the file system below `dataFolder` has to have, so that Longhorn takes copies of this size. */
export const neededGib = (copiesGib: number): number =>
  Math.ceil(copiesGib / (((100 - reservedPercent) / 100) * (overProvisioningPercent / 100)));
