import { z } from 'zod';
import { classify, fixed, inPlace } from '@/lib/plan/changes/policy';
import { port } from '@/lib/plan/network/port';

/** MySQL on three hosts of the plan, with automatic failover. */
const schema = z.object({
  kind: z.literal('mysql-group'),
  /** MySQL port on each of the three hosts. Change it if a host already runs MySQL. */
  port: port.default(3306),
});

classify(schema.shape, {
  kind: {
    ...fixed('data', 'rainbond'),
    from: { 'built-in': inPlace('migration', 'rainbond'), 'mysql-pair': fixed('data') },
  },
  port: fixed('mysqlPort'),
});

export default schema;
