import { lineOf } from '@/lib/modules/of-plan';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { chartSourceOf } from '@/lib/plan/rainbond/chart-source';
import { isUnlistedRelease, releaseName, releaseOf } from '@/lib/plan/releases/rainbond-releases';
import { isAtLeast } from '@/lib/plan/releases/version';
import { withRelease } from '@/lib/plan/releases/with-release';
import type { Plan, Rainbond } from '@/lib/plan/schema';

/** The running Rainbond releases, which differ between components during an unfinished upgrade. */
export type RunningReleases = { oldest: string; newest: string };

/**
 * @param bundle null if Slipway or the hosts download the artifacts.
 * @param asked a release entered in the form; included if it is newer than all listed releases.
 */
export function availableReleases(plan: Plan, rainbond: Rainbond, bundle: BundleIndex | null, asked = ''): string[] {
  const operator = `${rainbond.imageRepository}/rainbond-operator:`;
  const bundled = (bundle?.images ?? []).flatMap(({ tags }) =>
    tags.flatMap((tag) => (tag.startsWith(operator) ? (/:v(6[\d.]+\d)-release$/.exec(tag)?.[1] ?? []) : [])),
  );
  // If the bundle has no Rainbond images, hosts pull them from a local registry.
  const known = bundled.length > 0 ? bundled : lineOf(rainbond.kind).releases.map(({ release }) => release);
  // The user may request a newer release or use custom images.
  const unlisted = bundled.length === 0 && isUnlistedRelease(rainbond.kind, asked) ? [asked] : [];
  const all = new Set([...known, ...unlisted, ...(releaseOf(rainbond) ? [] : [releaseName(rainbond)])]);
  const hasChart = (release: string) => {
    const source = chartSourceOf(withRelease(plan, release));
    return bundle === null || source?.kind !== 'bundle' || bundle.files.some(({ path }) => path === source.file);
  };
  return [...all].filter(hasChart).toSorted((a, b) => (isAtLeast(a, b) ? -1 : 1));
}

/**
 * Eligible upgrade targets. Includes the newest running release if a component or the plan is still behind after an
 * interrupted upgrade.
 */
export function nextReleases(available: string[], { oldest, newest }: RunningReleases, installed: Rainbond): string[] {
  const done = oldest === newest && releaseName(installed) === newest;
  return available.filter((release) => isAtLeast(release, newest) && !(done && release === newest));
}
