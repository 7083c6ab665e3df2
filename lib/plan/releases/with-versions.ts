import { traitsOf } from '@/lib/modules/of-plan';
import { type Plan, type Rainbond, storageSchema } from '../schema';

/** The versions after an upgrade; absent or null if unchanged. */
export type Versions = {
  components?: Plan['kubernetes']['components'];
  kubernetes?: string | null;
  rainbond?: Pick<Rainbond, 'version' | 'installVersion'> | null;
  storage?: string | null;
};

/** Returns the plan with the versions of a completed upgrade. */
export function withVersions(plan: Plan, { components, kubernetes, rainbond, storage }: Versions): Plan {
  return {
    ...plan,
    kubernetes: {
      ...plan.kubernetes,
      ...(kubernetes && { version: kubernetes }),
      ...(components && { components: { ...plan.kubernetes.components, ...components } }),
    },
    ...(rainbond && plan.rainbond.kind !== 'none' && { rainbond: { ...plan.rainbond, ...rainbond } }),
    ...(storage &&
      traitsOf('storage', plan.storage.kind).upgradedBy && {
        storage: storageSchema.parse({ ...plan.storage, release: storage }),
      }),
  };
}
