import type { PlanHost } from '@/lib/plan/schema';

/**
 * Picks `count` hosts, each from the least used failure domain, then by rank, then by plan order. A host without a
 * domain counts as its own domain.
 * @param rank lower is better
 * @param kept hosts that are already chosen and count towards `count`
 */
export function spread(
  hosts: PlanHost[],
  count: number,
  rank: (host: PlanHost) => number,
  kept: PlanHost[] = [],
): PlanHost[] {
  const chosen = [...kept];
  const given = (host: PlanHost) =>
    host.failureDomain === '' ? 0 : chosen.filter((each) => each.failureDomain === host.failureDomain).length;
  while (chosen.length < count) {
    const left = hosts.filter((host) => !chosen.includes(host));
    const next = left.toSorted((a, b) => given(a) - given(b) || rank(a) - rank(b))[0];
    if (!next) break;
    chosen.push(next);
  }
  return [...new Set([...hosts, ...kept])].filter((host) => chosen.includes(host));
}
