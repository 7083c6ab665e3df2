import { z } from 'zod';
import { classify, fixed, harmless, inPlace } from '@/lib/plan/changes/policy';
import { port } from '@/lib/plan/network/port';

const application = z.object({
  kind: z.literal('load-balancer'),
  /** IP address or DNS name of the load balancer. */
  address: z.string().default(''),
  /** Availability of this service as declared by its operators. Quoted in the plan's availability analysis. */
  declared: z.string().default(''),
});
classify(application.shape, { address: inPlace('entry'), declared: harmless });

const api = application.extend({
  /** IP address or DNS name of the load balancer. */
  address: z.string().default(''),
  /** Kubernetes API port on the load balancer. */
  port: port.default(6443),
});
classify(api.shape, { address: fixed('apiAddress', 'cluster'), port: fixed('apiAddress', 'cluster') });

export default { api, application };
