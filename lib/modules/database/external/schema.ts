import { z } from 'zod';
import { classify, harmless, inPlace, risky } from '@/lib/plan/changes/policy';
import { port } from '@/lib/plan/network/port';

const schema = z.object({
  kind: z.literal('external'),
  /** IP address or DNS name of the MySQL server. */
  host: z.string().default(''),
  /** Port of the MySQL server. */
  port: port.default(3306),
  /** Release series of the MySQL server. */
  version: z.enum(['5.7', '8.0']).default('8.0'),
  /** Name of Rainbond's console database. Set both database names or neither. */
  consoleDatabase: z.string().default('console'),
  /** Name of Rainbond's region database. */
  regionDatabase: z.string().default('region'),
  /** MySQL user for both databases. */
  user: z.string().default(''),
  /** ID of the stored password. */
  credential: z.string().default(''),
  /** Availability of this service as declared by its operators. Quoted in the plan's availability analysis. */
  declared: z.string().default(''),
});

const elsewhere = risky('data', 'rainbond', 'rainbond');
classify(schema.shape, {
  kind: elsewhere,
  host: elsewhere,
  port: elsewhere,
  version: harmless,
  consoleDatabase: elsewhere,
  regionDatabase: elsewhere,
  user: inPlace('rainbond'),
  credential: inPlace('rainbond'),
  declared: harmless,
});

export default schema;
