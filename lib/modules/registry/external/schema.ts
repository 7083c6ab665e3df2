import { z } from 'zod';
import { classify, harmless, inPlace, risky } from '@/lib/plan/changes/policy';

const schema = z.object({
  kind: z.literal('external'),
  /** Registry address as `host` or `host:port`, without a scheme. */
  address: z.string().default(''),
  /** Registry namespace or project for the images. */
  namespace: z.string().default(''),
  /** Protocol used to connect to the registry. */
  scheme: z.enum(['https', 'http']).default('https'),
  /**
   * PEM certificate of the CA that signed the registry's certificate. Leave empty if the hosts already trust that CA.
   */
  ca: z.string().default(''),
  /** User with push and pull permissions. Leave empty if the registry requires no authentication. */
  user: z.string().default(''),
  /** ID of the stored password. */
  credential: z.string().default(''),
  /** Availability of this service as declared by its operators. Quoted in the plan's availability analysis. */
  declared: z.string().default(''),
});

const elsewhere = risky('images', 'rainbond', 'rainbond');
classify(schema.shape, {
  address: elsewhere,
  namespace: elsewhere,
  scheme: inPlace('rainbond'),
  ca: inPlace('rainbond'),
  user: inPlace('rainbond'),
  credential: inPlace('rainbond'),
  declared: harmless,
});

export default schema;
