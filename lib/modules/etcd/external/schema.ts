import { z } from 'zod';
import { classify, harmless, inPlace, risky } from '@/lib/plan/changes/policy';

const schema = z.object({
  kind: z.literal('external'),
  /** URLs of the etcd members. */
  endpoints: z.array(z.string()).default([]),
  /** ID of the stored client certificate. */
  credential: z.string().default(''),
  /** Availability of this service as declared by its operators. Quoted in the plan's availability analysis. */
  declared: z.string().default(''),
});

classify(schema.shape, {
  endpoints: risky('data', 'rainbond', 'rainbond'),
  credential: inPlace('rainbond'),
  declared: harmless,
});

export default schema;
