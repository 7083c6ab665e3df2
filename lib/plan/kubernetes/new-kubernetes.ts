import { distributionOf } from '@/lib/modules/of-plan';
import type { Plan } from '../schema';
import { newApplicationFailoverSeconds } from './failover';

/** Switches of `kubernetes` that plans from before them lack, which means off. */
export const kubernetesSwitches = [
  'encryptSecrets',
  'auditLog',
  'fastFailover',
  'metricsServer',
  'reserveMemory',
] as const;
export type KubernetesSwitch = (typeof kubernetesSwitches)[number];

/** Those that have an effect on the plan's cluster. On one that exists, Slipway only spreads what it installs. */
export const switchesOf = (plan: Pick<Plan, 'kubernetes'>): readonly KubernetesSwitch[] =>
  distributionOf(plan).made ? kubernetesSwitches : ['fastFailover'];

/** A plan that is made today has them all on. */
export const switchesOn = Object.fromEntries(kubernetesSwitches.map((name) => [name, true]));

/** The same for one that is imported from another tool's file. */
export const withKubernetesSwitches = (plan: Plan): Plan => ({
  ...plan,
  kubernetes: {
    ...plan.kubernetes,
    ...Object.fromEntries(switchesOf(plan).map((name) => [name, true])),
    ...(distributionOf(plan).made && { applicationFailoverSeconds: newApplicationFailoverSeconds }),
    pinImages: true,
  },
});
