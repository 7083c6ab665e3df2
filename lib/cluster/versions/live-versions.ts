import { type Component, patchableComponents } from '@/lib/plan/releases/component-releases';
import { isUpstreamRelease } from '@/lib/plan/releases/version';
import { withRelease } from '@/lib/plan/releases/with-release';
import { withVersions } from '@/lib/plan/releases/with-versions';
import type { Plan } from '@/lib/plan/schema';

export type Part = 'kubernetes' | (typeof patchableComponents)[number] | 'storage' | 'rainbond';

/** The distinct running versions of each part, oldest first. Empty or absent if unread. */
export type LiveVersions = Partial<Record<Part, string[]>>;

/** Versions that differ between hosts belong to an unfinished upgrade, so the recorded one still applies. */
const agreed = (versions: string[] = []) => (versions.length === 1 ? versions[0] : undefined);

export function withLiveVersions<T extends { plan: Plan; releases: Record<Component, string> }>(
  recorded: T,
  live: LiveVersions,
): T {
  const releases = { ...recorded.releases };
  for (const name of patchableComponents) releases[name] = agreed(live[name]) ?? releases[name];
  const plan = withVersions(recorded.plan, { kubernetes: agreed(live.kubernetes?.filter(isUpstreamRelease)) });
  // Rainbond's newest component counts, because it may have migrated the databases.
  return { ...recorded, releases, plan: withRainbond(plan, live.rainbond?.at(-1)) };
}

function withRainbond(plan: Plan, running: string | undefined): Plan {
  if (!running || plan.rainbond.kind === 'none') return plan;
  // The plan may specify custom images whose version differs from the chart's.
  return /\d+\.\d+\.\d+/.exec(plan.rainbond.installVersion)?.[0] === running ? plan : withRelease(plan, running);
}
