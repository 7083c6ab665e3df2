import { lineOf, rainbondOf } from '@/lib/modules/of-plan';
import type { Plan } from '../../schema';

/**
 * The replica count of Rainbond's worker and registry. Gateways and builders run one pod per host with their role.
 */
export const rainbondReplicas = ({ rainbond }: Plan): number =>
  rainbond.kind === 'none' ? 0 : lineOf(rainbond.kind).replicas(rainbond);

export const hasSingleApi = (plan: Plan): boolean => Boolean(rainbondOf(plan).once?.(plan).api);

export const queueReplicas = (plan: Plan): number => (rainbondOf(plan).once?.(plan).mq ? 1 : 2);
