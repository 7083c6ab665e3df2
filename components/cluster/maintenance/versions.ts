import { runningRelease } from '@/lib/cluster/running-release';
import type { ClusterView } from '@/lib/cluster/view';
import type { Plan } from '@/lib/plan/schema';

/** Returns the running versions, or the planned ones until those have loaded. Nodes differ during an upgrade. */
export function versionsOf(plan: Plan, view: ClusterView | null): { kubernetes: string; rainbond: string | null } {
  const ofNodes = [...new Set(view?.nodes.map((node) => node.version))];
  const running = runningRelease(view?.rainbond?.components ?? [])?.newest;
  return {
    kubernetes: ofNodes.length > 0 ? ofNodes.join(', ') : plan.kubernetes.version,
    rainbond:
      plan.rainbond.kind === 'none' ? null : plainVersion(running || view?.rainbond?.version || plan.rainbond.version),
  };
}

/** Shortens an image tag such as `v6.9.3-release` to `6.9.3`. */
const plainVersion = (tag: string): string => tag.replace(/^v(\d[\d.]*)-release$/, '$1');
