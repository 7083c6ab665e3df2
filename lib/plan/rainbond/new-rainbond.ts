import { lineOf } from '@/lib/modules/of-plan';
import type { BundleIndex } from '../images/bundle-index';
import { buildImages } from '../images/preloaded-images';
import { versionsOf } from '../releases/rainbond-releases';
import { type Plan, rainbondSchema } from '../schema';

/**
 * Defaults for new plans that older plans lack. Each release line's schema drops the fields that it doesn't support.
 */
export const newRainbondFields = {
  preload: 'dockerfile',
  internetAccess: { kind: 'direct' },
  applicationVolumes: true,
  sizeClaims: true,
  setUpConsole: true,
  vendorReports: false,
};

/**
 * Rainbond settings for a new plan: the release in the bundle, or else the newest.
 * @param bundle null if there is none or it hasn't been read
 */
export function newRainbond(kind: Plan['rainbond']['kind'], bundle: BundleIndex | null): Plan['rainbond'] {
  const tags = bundle?.images.flatMap((image) => image.tags) ?? [];
  const hasBuildKit = tags.some((tag) => tag.endsWith(`/${buildImages.buildKit}`));
  const offline = bundle && { internetAccess: { kind: 'none' }, preload: hasBuildKit ? 'dockerfile' : 'images' };
  const fresh = rainbondSchema.parse({ kind, ...newRainbondFields, ...offline });
  if (fresh.kind === 'none') return fresh;
  const { releases, singleConsole } = lineOf(fresh.kind);
  if (singleConsole) fresh.consoleReplicas = 1;
  const bundled = releases.find(({ release }) =>
    tags.some((tag) => tag.endsWith(`/rainbond-operator:v${release}-release`)),
  );
  const chosen = bundled ?? releases[0];
  return chosen ? { ...fresh, ...versionsOf(chosen) } : fresh;
}
