import type { Health } from '@/lib/cluster/health/health';
import type { CapabilityStatus } from '@/lib/cluster/view';
import type { AvailabilityModel } from '@/lib/plan/availability/model';
import { minimalFailureSets } from '@/lib/plan/availability/smallest-sets';
import { maxReportedTolerance } from '@/lib/plan/availability/tolerance';
import type { PlannedFaultTolerance } from './survival';

/**
 * A capability's current fault tolerance. Extends the kinds of `PlannedFaultTolerance` with:
 * - more: some hosts are down, and `count` more can fail;
 * - reduced: a component is missing on a running host, so the model's count doesn't apply;
 * - none: the capability is down;
 * - unknown: the cluster status is unavailable.
 */
export type CurrentFaultTolerance = Omit<PlannedFaultTolerance, 'kind'> & {
  kind: PlannedFaultTolerance['kind'] | 'more' | 'reduced' | 'none' | 'unknown';
};

/** Returns a capability's fault tolerance in the cluster's current state, consistent with `health.next`. */
export function currentFaultTolerance(
  model: AvailabilityModel,
  planned: PlannedFaultTolerance,
  now: CapabilityStatus | undefined,
  health: Health | null,
): CurrentFaultTolerance {
  const { id, kind } = planned;
  if (kind === 'declared' || kind === 'missing') return planned;
  if (now?.state === 'down') return { ...planned, kind: 'none' };
  if (!health?.next) return { ...planned, kind: 'unknown' };
  const { next, hostsDown, problems } = health;
  const hosts = next.filter(({ stops }) => stops.includes(id)).flatMap((each) => each.hosts);
  // Prefer the planned result: it is also based on host facts, which may locate a single-replica pod.
  if (kind === 'stops' && health.whole) return planned;
  if (hosts.length > 0) return { id, kind: 'stops', count: 0, hosts, certain: kind !== 'stops' || planned.certain };

  const problem = problems.find((each) => each.id === `degraded/${id}`);
  const { explainedBy = [] } = problem ?? {};
  const unexplained = problem && !(explainedBy.length > 0 && explainedBy.every((host) => hostsDown.includes(host)));
  const { ready, of } = now?.detail.key === 'nodes' ? now.detail.values : { ready: 0, of: 0 };
  if (unexplained || Number(of) - Number(ready) > hostsDown.length) return { ...planned, kind: 'reduced' };
  if (hostsDown.length === 0) return planned;
  const count = furtherLosses(model, planned, hostsDown);
  return { ...planned, kind: count > 0 ? 'more' : 'reduced', count };
}

function furtherLosses(model: AvailabilityModel, { id, count }: PlannedFaultTolerance, hostsDown: string[]): number {
  const down = model.hosts.filter(({ name }) => hostsDown.includes(name)).map((host) => host.id);
  const upTo = count + Math.min(down.length, maxReportedTolerance);
  const remaining = minimalFailureSets(model, id, { upTo }).hosts.map(({ parts }) =>
    parts.reduce(
      (sum, part) => sum + Math.max(0, part.count - part.holders.filter((host) => down.includes(host)).length),
      0,
    ),
  );
  // `upTo - down.length` accounts for failure sets that are too large to be enumerated.
  return Math.min(count, upTo - down.length, ...remaining.map((size) => size - 1));
}
