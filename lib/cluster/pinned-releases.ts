import { type Component, componentReleases, releaseFor } from '@/lib/plan/releases/component-releases';
import type { Plan } from '@/lib/plan/schema';
import type { Installed } from './installed';

const components = Object.keys(componentReleases) as Component[];

/** Returns the component versions that an install records in its runbook. */
export const releasesOf = (plan: Plan) =>
  Object.fromEntries(components.map((component) => [component, releaseFor(plan, component)]));

/**
 * Pins components that the plan doesn't specify to their installed releases, so that a newer Slipway won't replace
 * them.
 */
export function withPinnedReleases(plan: Plan, installed: Pick<Installed, 'releases'> | null): Plan {
  const pins = { ...componentReleases, ...installed?.releases };
  const differing = components.filter((each) => pins[each] !== componentReleases[each]);
  if (differing.length === 0) return plan;
  const pinned = Object.fromEntries(differing.map((each) => [each, pins[each]]));
  return { ...plan, kubernetes: { ...plan.kubernetes, components: { ...pinned, ...plan.kubernetes.components } } };
}
