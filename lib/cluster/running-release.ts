import type { RainbondComponent } from '@/lib/kubernetes/rainbond/state';
import { lineOf } from '@/lib/modules/of-plan';
import { releaseImages } from '@/lib/modules/rainbond/6.x/traits';
import { imageName, installVersionOf } from '@/lib/plan/images/rainbond-images';
import { isAtLeast, sortedVersions } from '@/lib/plan/releases/version';
import type { Rainbond } from '@/lib/plan/schema';

/** The release in an image reference or a tag, such as `6.9.3` in `v6.9.3-release`. */
export const releaseInImage = (image: string): string | undefined =>
  /(?:^|:)v?(\d+\.\d+\.\d+)[^:/]*$/.exec(image.replace(/@.*/, ''))?.[1];

/** The releases of the images with this name, oldest first. */
export const releasesOfImage = (images: readonly string[], name: string): string[] =>
  sortedVersions(images.filter((image) => imageName(image) === name).flatMap((image) => releaseInImage(image) ?? []));

/**
 * Rainbond's releases according to its images; null if none has a release tag. An upgrade in the Rainbond console changes
 * the images, but not the RainbondCluster's `installVersion`.
 */
export function runningRelease(
  components: Pick<RainbondComponent, 'image'>[],
): { oldest: string; newest: string } | null {
  const releases = components
    .filter(({ image }) => releaseImages.includes(imageName(image)))
    .flatMap(({ image }) => releaseInImage(image) ?? [])
    .toSorted((a, b) => (isAtLeast(a, b) ? 1 : -1));
  const [oldest, newest] = [releases[0], releases.at(-1)];
  return oldest && newest ? { oldest, newest } : null;
}

/** Null unless a component is newer than the plan, in a release series that Slipway can upgrade. */
export function unfinishedUpgrade(rainbond: Rainbond, components: RainbondComponent[]) {
  const version = runningRelease(components)?.newest;
  const planned = releaseInImage(installVersionOf(rainbond));
  if (!lineOf(rainbond.kind).upgrades || !version || !planned || isAtLeast(planned, version)) return null;
  return { version, planned };
}
