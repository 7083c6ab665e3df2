import { z } from 'zod';
import { classify, fixed, harmless, inPlace, risky } from '@/lib/plan/changes/policy';

const schema = z.object({
  kind: z.literal('external-nfs'),
  /** IP address or DNS name of the NFS server. */
  server: z.string().default(''),
  /** Exported folder. */
  path: z.string().default(''),
  /** NFS protocol version. */
  version: z.enum(['3', '4', '4.1', '4.2']).default('4.1'),
  /** Name of the StorageClass to create for the NFS client provisioner. */
  storageClass: z.string().default('nfs-client'),
  /**
   * Image and tag of nfs-subdir-external-provisioner. If empty, the image from the bundle or the upstream image is
   * used.
   */
  provisionerImage: z.string().default(''),
  /** Availability of this service as declared by its operators. Quoted in the plan's availability analysis. */
  declared: z.string().default(''),
});

classify(schema.shape, {
  server: risky('volumes', 'newVolumes'),
  path: risky('volumes', 'newVolumes'),
  version: inPlace('newVolumes'),
  storageClass: fixed('volumes'),
  provisionerImage: inPlace('storage'),
  declared: harmless,
});

export default schema;
