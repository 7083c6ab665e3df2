import { distributionOf, traitsOf } from '@/lib/modules/of-plan';
import { patchableComponents } from '@/lib/plan/releases/component-releases';
import { releaseName } from '@/lib/plan/releases/rainbond-releases';
import { sortedVersions } from '@/lib/plan/releases/version';
import type { Installed } from '../installed';
import { runningRelease } from '../running-release';
import type { ClusterView } from '../view';
import type { LiveVersions, Part } from './live-versions';

/** `versions`: oldest first; empty if unknown. `live`: read from the cluster instead of Slipway's records. */
export type RunningPart = { part: Part; name: string; versions: string[]; live: boolean };

export function liveVersionsOf(view: ClusterView | null): LiveVersions {
  return {
    ...view?.versions,
    kubernetes: sortedVersions(view?.nodes.flatMap(({ version }) => version || []) ?? []),
    rainbond: sortedVersions(Object.values(runningRelease(view?.rainbond?.components ?? []) ?? {})),
  };
}

/** The versioned parts of a cluster. */
export function runningParts(
  { plan, releases }: Pick<Installed, 'plan' | 'releases'>,
  live: LiveVersions,
): RunningPart[] {
  const { kubernetes, rainbond, storage, artifacts } = plan;
  const row = (part: Part, name: string, recorded: string[]): RunningPart => {
    const read = live[part] ?? [];
    return { part, name, versions: read.length > 0 ? read : recorded, live: read.length > 0 };
  };
  const tested = traitsOf('storage', storage.kind).tested?.(storage as never);
  return [
    row('kubernetes', 'Kubernetes', [kubernetes.version]),
    ...(distributionOf(plan).made
      ? patchableComponents.map((name) => row(name, name, artifacts.kind === 'bundle' ? [] : [releases[name]]))
      : []),
    ...(tested ? [row('storage', tested.name, [tested.release])] : []),
    ...(rainbond.kind === 'none' ? [] : [row('rainbond', 'Rainbond', [releaseName(rainbond)])]),
  ];
}
