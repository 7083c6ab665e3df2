import { type Plan, type Rainbond, storageSchema } from '../schema';

/** The versions after an upgrade; absent or null if unchanged. */
export type Versions = {
  components?: Plan['kubernetes']['components'];
  kubernetes?: string | null;
  rainbond?: Pick<Rainbond, 'version' | 'installVersion'> | null;
  longhorn?: string | null;
};

/** Returns the plan with the versions of a completed upgrade. */
export function withVersions(plan: Plan, { components, kubernetes, rainbond, longhorn }: Versions): Plan {
  return {
    ...plan,
    kubernetes: {
      ...plan.kubernetes,
      ...(kubernetes && { version: kubernetes }),
      ...(components && { components: { ...plan.kubernetes.components, ...components } }),
    },
    ...(rainbond && plan.rainbond.kind !== 'none' && { rainbond: { ...plan.rainbond, ...rainbond } }),
    ...(longhorn &&
      plan.storage.kind === 'longhorn' && { storage: storageSchema.parse({ ...plan.storage, release: longhorn }) }),
  };
}
