import { z } from 'zod';
import { classify, harmless } from '@/lib/plan/changes/policy';

/** Fields of the plan's `kubernetes`. */
const schema = z.object({
  /** ID of the stored kubeconfig. Applies only to the `existing` distribution. */
  kubeconfig: z.string().default(''),
  /**
   * Name of the host on which Slipway runs Helm over SSH. Empty if none is selected. Applies only to the `existing`
   * distribution.
   */
  runner: z.string().default(''),
  /**
   * Connects to the API server over SSH through `runner` instead of directly. Applies only to the `existing`
   * distribution.
   */
  apiThroughSsh: z.boolean().default(false),
});

classify(schema.shape, {
  kubeconfig: harmless,
  runner: harmless,
  apiThroughSsh: harmless,
});

export default schema;
