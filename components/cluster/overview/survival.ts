import { isHost } from '@/lib/plan/availability/holders';
import { type AvailabilityModel, modelOf } from '@/lib/plan/availability/model';
import type { CapabilityId, HostOrServiceId } from '@/lib/plan/availability/requirement';
import { servedCapabilities } from '@/lib/plan/availability/survives';
import { toleranceOf } from '@/lib/plan/availability/tolerance';
import type { FactsByHost } from '@/lib/plan/facts';
import type { Plan } from '@/lib/plan/schema';

/**
 * A capability's fault tolerance according to the plan, regardless of its current state.
 * - survives: tolerates the loss of any `count` hosts;
 * - stops: fails with any one of `hosts`, or may fail if `certain` is false;
 * - declared: depends on an external service's declared availability;
 * - missing: the plan lacks something that it needs.
 */
export type PlannedFaultTolerance = {
  id: CapabilityId;
  kind: 'survives' | 'stops' | 'declared' | 'missing';
  count: number;
  hosts: string[];
  certain: boolean;
};

export function plannedFaultTolerances(plan: Plan, facts?: FactsByHost): PlannedFaultTolerance[] {
  const model = modelOf(plan, facts);
  return servedCapabilities(model).map((id) => {
    const { endurance, tolerates, points, certain } = toleranceOf(model, id);
    const kinds = {
      survives: 'survives',
      'single-point': 'stops',
      'as-declared': 'declared',
      missing: 'missing',
    } as const;
    return { id, kind: kinds[endurance], count: tolerates, hosts: points.filter(isHost).map(nameIn(model)), certain };
  });
}

const nameIn = (model: AvailabilityModel) => (holder: HostOrServiceId) =>
  model.hosts.find(({ id }) => id === holder)?.name ?? holder;
