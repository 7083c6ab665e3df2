import { traitsOf } from '@/lib/modules/of-plan';
import type { Plan } from '../schema';

/** The releases of two plans, if they differ and an operation upgrades this storage; otherwise null. */
export function storageReleaseChange({ storage: before }: Plan, { storage: after }: Plan) {
  const { upgradedBy, tested } = traitsOf('storage', after.kind);
  if (before.kind !== after.kind || !upgradedBy || !tested) return null;
  const [from, to] = [tested(before as never).release, tested(after as never).release];
  return from === to ? null : { operation: upgradedBy, from, to };
}
