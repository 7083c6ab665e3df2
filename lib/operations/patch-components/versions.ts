import { releasesOfImage } from '@/lib/cluster/running-release';
import { networkOf } from '@/lib/modules/of-plan';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { manifestImages } from '@/lib/plan/images/kubernetes-images';
import { bundleVersions } from '@/lib/plan/releases/bundle-versions';
import { componentReleases, patchableComponents } from '@/lib/plan/releases/component-releases';
import { isAtLeast, isSameMinor, sortedVersions } from '@/lib/plan/releases/version';
import type { Plan } from '@/lib/plan/schema';

type Name = (typeof patchableComponents)[number];
/** '' if unknown. */
export type Patches = Record<Name, string>;

export const patchesFrom = (versionOf: (name: Name) => string | null | undefined) =>
  Object.fromEntries(patchableComponents.map((name) => [name, versionOf(name)?.replace(/^v/, '') ?? ''])) as Patches;

export const networkImages = (plan: Plan, { manifests }: BundleIndex) =>
  manifestImages(manifests[networkOf(plan)?.manifest.path ?? ''] ?? '');

/** runc's file name has no version, so only the hosts can check it. */
export const suppliedPatches = (plan: Plan, index: BundleIndex): Patches => ({
  containerd: bundleVersions(index).containerd ?? '',
  runc: '',
  flannel: releasesOfImage(networkImages(plan, index), 'flannel').at(-1) ?? '',
});

/** The newest patches that the cluster, the plan or Slipway knows. */
export const newestPatches = ({ kubernetes }: Plan, running: Patches): Patches =>
  patchesFrom((name) =>
    sortedVersions([running[name], componentReleases[name], kubernetes.components?.[name] ?? running[name]]).findLast(
      (version) => isSameMinor(version, running[name]),
    ),
  );

/** Why these versions can't be installed, or null. */
export function patchRefusal(wanted: Patches, running: Patches, supplied = wanted) {
  for (const component of patchableComponents) {
    const [version, found] = [wanted[component], running[component]];
    const values = { component, version, found, supplied: supplied[component] };
    if (version === '') continue;
    if (!isAtLeast(version, found)) return { code: 'downgrade', values };
    if (!isSameMinor(version, found)) return { code: 'not-a-patch', values };
    if (values.supplied !== '' && values.supplied !== version) return { code: 'not-supplied', values };
  }
  return null;
}
