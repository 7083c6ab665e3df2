import { buildRuntimesOf, runtimesFolder } from '@/lib/plan/images/build-runtimes';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { buildImages, isSourceBuildImage, preloadOf, probeImageName } from '@/lib/plan/images/preloaded-images';
import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import type { Plan } from '@/lib/plan/schema';
import type { BundleFile } from '../../artifacts';
import { type BundleImage, imagesOf } from '../../bundle-images';
import type { ComponentFields } from '../chart/component-fields';
import type { RainbondTarget } from '../target';

/** Bundled files for source builds. `runtimes[].place` is relative to the build hosts' mirror folder. */
export type SourceBuilds = { images: BundleImage[]; runtimes: (BundleFile & { place: string })[] };

/**
 * Returns the bundled files for source builds, or undefined if the plan doesn't preload them. A validation rule reports
 * missing files.
 */
export function sourceBuildsOf(plan: Plan, bundle: BundleIndex): SourceBuilds | undefined {
  if (preloadOf(plan) !== 'source') return undefined;
  return {
    images: imagesOf(bundle).filter(({ layout, tags }) => layout && tags.some(isSourceBuildImage)),
    runtimes: buildRuntimesOf(plan).flatMap(({ path, sha256 }) => {
      const found = bundle.files.find((file) => file.path === path && file.sha256 === sha256);
      return found ? [{ ...found, place: path.slice(runtimesFolder.length + 1) }] : [];
    }),
  };
}

/**
 * Image name overrides for the worker and builder, which otherwise use upstream names regardless of the plan's image
 * repository.
 */
export function preloadedNames({ plan, rainbond }: RainbondTarget): ComponentFields {
  const preload = preloadOf(plan);
  if (!preload) return {};
  const repository = rainbond.imageRepository;
  const probe = `${repository}/${probeImageName}:${installVersionOf(rainbond)}`;
  return {
    'rbd-worker': { env: [{ name: 'PROBE_MESH_IMAGE_NAME', value: probe }] },
    ...(preload !== 'images' && { 'rbd-chaos': { args: [`--buildkit-image=${repository}/${buildImages.buildKit}`] } }),
  };
}
