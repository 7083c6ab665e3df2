import { z } from 'zod';
import { classify, inPlace } from '@/lib/plan/changes/policy';
import { rainbondCommon } from '../common';

const schema = z.object({
  kind: z.literal('5.17'),
  /** Rainbond version. */
  version: z.string().default('5.17.3'),
  /** Runs two replicas of most components (chart value `Cluster.enableHA`). */
  enableHA: z.boolean().default(true),
  ...rainbondCommon,
});

classify(schema.shape, {
  version: inPlace('rainbond'),
  enableHA: inPlace('rainbond'),
});

export default schema;
