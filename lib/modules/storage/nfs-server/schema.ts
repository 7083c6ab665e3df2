import { z } from 'zod';
import { classify, fixed, harmless, inPlace } from '@/lib/plan/changes/policy';

/** An NFS server on one host of the plan, or on a primary with a synchronized standby. */
const schema = z.object({
  kind: z.literal('nfs-server'),
  /** Whether to run a single NFS server or a primary with a standby. */
  mode: z.enum(['single', 'primary-secondary']).default('single'),
  /** Exported folder on the NFS hosts. */
  path: z.string().default('/srv/rainbond'),
  /** Name of the StorageClass. */
  storageClass: z.string().default('nfs-client'),
  /**
   * Image and tag of nfs-subdir-external-provisioner. If empty, the image from the bundle or the upstream image is
   * used.
   */
  provisionerImage: z.string().default(''),
  /** Seconds between the end of one synchronization to the standby and the start of the next. */
  syncSeconds: z.number().int().min(1).max(3600).default(15),
});

classify(schema.shape, {
  mode: { ...fixed('volumes'), from: { single: inPlace('storage') } },
  path: fixed('volumes'),
  storageClass: fixed('volumes'),
  provisionerImage: inPlace('storage'),
  syncSeconds: harmless,
});

export default schema;
