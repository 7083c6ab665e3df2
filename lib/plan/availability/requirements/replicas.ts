import { lineOf, rainbondOf } from '@/lib/modules/of-plan';
import type { Plan } from '../../schema';

/** Replicas of Rainbond's API, worker and image hub. Gateway and builder run once on each host of their role. */
export const rainbondReplicas = ({ rainbond }: Plan): number =>
  rainbond.kind === 'none' ? 0 : lineOf(rainbond.kind).replicas(rainbond);

export const queueReplicas = (plan: Plan): number => (rainbondOf(plan).once?.(plan).mq ? 1 : 2);
