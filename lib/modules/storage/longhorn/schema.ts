import { z } from 'zod';
import { byOperation, classify, fixed, inPlace, oneWay } from '@/lib/plan/changes/policy';
import { longhornReleases } from './release';

/** Longhorn on the cluster's own hosts. */
const schema = z.object({
  kind: z.literal('longhorn'),
  /** Number of replicas of each volume, placed on different hosts. */
  replicas: z.number().int().min(1).max(5).default(3),
  /** Name of the StorageClass. */
  storageClass: z.string().default('longhorn'),
  /**
   * Limits over-provisioning, trims all volumes daily, and reserves CPU and memory for Longhorn.
   */
  productionSettings: z.boolean().optional(),
  /**
   * Maximum total size of the volumes on a disk, as a percentage of its usable space. Defaults to 300 with
   * `productionSettings`, and to 1000 otherwise.
   */
  overProvisioningPercent: z.number().int().min(100).max(10_000).optional(),
  /** Longhorn version. Defaults to 1.12.1. An install never changes the version in a running cluster. */
  release: z.enum(longhornReleases).optional(),
});

classify(schema.shape, {
  replicas: inPlace('newVolumes'),
  storageClass: fixed('volumes'),
  productionSettings: oneWay('storage'),
  overProvisioningPercent: inPlace('newVolumes'),
  release: byOperation('upgrade-longhorn'),
});

export default schema;
