import { z } from 'zod';
import { classify, fixed, inPlace } from '@/lib/plan/changes/policy';

/** Ceph, run by Rook, on the `disks` of the hosts with its role. */
const schema = z.object({
  kind: z.literal('ceph'),
  /** Number of replicas of each object, placed on different hosts. */
  copies: z.number().int().min(1).max(5).default(3),
  /** Name of the StorageClass. */
  storageClass: z.string().default('rook-cephfs'),
  /** Client that mounts volumes on the nodes: the kernel module, or ceph-fuse for kernels without that module. */
  mounter: z.enum(['kernel', 'fuse']).default('kernel'),
});

classify(schema.shape, {
  copies: inPlace('storage'),
  storageClass: fixed('volumes'),
  mounter: inPlace('newVolumes'),
});

export default schema;
