import type { V1PersistentVolumeClaim, V1Pod } from '@kubernetes/client-node';
import { isActive, podsMountingClaims } from '@/lib/transfers/volumes/pods';

/**
 * The sets of claims (NAMESPACE/NAME) that need one point in time because a pod uses them together, such as a database's data and log.
 * A ReadWriteMany claim joins only claims with the same pods. Otherwise one shared folder would tie all of a team's applications together.
 */
export function claimConsistencyGroups(claims: V1PersistentVolumeClaim[], pods: V1Pod[]): string[][] {
  const active = Map.groupBy(pods.filter(isActive), ({ metadata }) => metadata?.namespace);
  const used = claims.map(({ metadata: { namespace, name = '' } = {}, spec }) => {
    const users = podsMountingClaims(active.get(namespace) ?? [], [name]);
    const lasting = users.filter(({ metadata }) => !metadata?.ownerReferences?.some(({ kind }) => kind === 'Job'));
    return {
      name: `${namespace}/${name}`,
      shared: spec?.accessModes?.includes('ReadWriteMany'),
      users: lasting.length > 0 ? lasting : users,
    };
  });
  type Used = (typeof used)[number];
  const related = (a: Used, b: Used) => {
    const common = a.users.filter((pod) => b.users.includes(pod)).length;
    return common > 0 && (!(a.shared || b.shared) || common === Math.max(a.users.length, b.users.length));
  };
  let sets: Used[][] = [];
  for (const claim of used) {
    const joined = sets.filter((set) => set.some((other) => related(claim, other)));
    sets = [...sets.filter((set) => !joined.includes(set)), [...joined.flat(), claim]];
  }
  return sets.filter((set) => set.length > 1).map((set) => set.map(({ name }) => name));
}
