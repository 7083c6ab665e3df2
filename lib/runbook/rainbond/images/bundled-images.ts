import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { imageName, installVersionOf } from '@/lib/plan/images/rainbond-images';
import type { Rainbond } from '@/lib/plan/schema';
import { type BundleImage, imagesByOwner } from '../../bundle-images';

/** The bundled Rainbond images for the plan's release. */
export function bundledImages(bundle: BundleIndex, rainbond: Rainbond): BundleImage[] {
  const all = imagesByOwner(bundle).rainbond;
  const tag = `:${installVersionOf(rainbond)}`;
  return [
    ...archivesOf(
      all.filter(({ layout }) => !layout),
      rainbond.version,
      tag,
    ),
    ...singleOf(
      all.filter(({ layout }) => layout),
      tag,
    ),
  ];
}

/** The Rainbond 5.17 console image has an extra tag suffix. */
const hasTag = ({ tags }: BundleImage, tag: string) =>
  tags.some((each) => each.endsWith(tag) || each.endsWith(`${tag}-allinone`));

/**
 * Selects archives that match the chart's release, contain the plan's images, or name no release (such as the
 * database's). Falls back to all archives if none matches the release.
 */
function archivesOf(archives: BundleImage[], version: string, tag: string): BundleImage[] {
  const ofRelease = (image: BundleImage) => image.path.startsWith(`images/rainbond-${version}`) || hasTag(image, tag);
  const ofAny = ({ path }: BundleImage) => !/^images\/rainbond-\d/.test(path);
  return archives.some(ofRelease) ? archives.filter((image) => ofRelease(image) || ofAny(image)) : archives;
}

/** Drops other releases of images that are available in this release. */
function singleOf(images: BundleImage[], tag: string): BundleImage[] {
  const there = new Set(images.filter((image) => hasTag(image, tag)).flatMap(({ tags }) => tags.map(imageName)));
  return images.filter((image) => hasTag(image, tag) || !image.tags.some((each) => there.has(imageName(each))));
}
