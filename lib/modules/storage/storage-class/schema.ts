import { z } from 'zod';
import { classify, fixed, harmless, inPlace, risky } from '@/lib/plan/changes/policy';

/** An existing StorageClass. */
const schema = z.object({
  kind: z.literal('storage-class'),
  /** Name of the StorageClass. */
  name: z.string().default(''),
  /** Whether multiple nodes can mount a volume at the same time (ReadWriteMany). */
  shared: z.boolean().default(true),
  /**
   * Capacity of the StorageClass in GiB, used to size Rainbond's own PersistentVolumeClaims. If unset, the upstream
   * sizes are used.
   */
  capacityGib: z.number().int().min(1).max(1_000_000).optional(),
  /** Availability of this service as declared by its operators. Quoted in the plan's availability analysis. */
  declared: z.string().default(''),
});

classify(schema.shape, {
  name: risky('volumes', 'newVolumes', 'rainbond'),
  shared: fixed('volumes', 'rainbond'),
  capacityGib: inPlace('newVolumes'),
  declared: harmless,
});

export default schema;
