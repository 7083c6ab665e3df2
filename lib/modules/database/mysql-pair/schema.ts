import { z } from 'zod';
import { classify, fixed, inPlace } from '@/lib/plan/changes/policy';

const schema = z.object({
  kind: z.literal('mysql-pair'),
  /**
   * Replication mode. With `semi-synchronous` (AFTER_SYNC, no timeout), no acknowledged transaction is lost, but writes
   * on the primary block while no replica responds.
   */
  replication: z.enum(['asynchronous', 'semi-synchronous']).default('asynchronous'),
});

classify(schema.shape, {
  kind: { ...fixed('data', 'rainbond'), from: { 'mysql-group': fixed('data') } },
  replication: inPlace('mysql'),
});

export default schema;
