import type { Plan } from '../schema';
import { kubernetesReleases } from './kubernetes-releases';

/**
 * Default component versions: the newest compatible with every listed Kubernetes version, as of 22 December 2026.
 * - containerd: the newest patch of the release line with the longest support
 * - CNI plugins: the version that Kubernetes is built and tested with (`build/dependencies.yaml`)
 * - others: their GitHub releases
 */
export const componentReleases = {
  containerd: '2.3.8',
  runc: '1.5.3',
  cniPlugins: '1.9.1',
  flannel: '0.28.11',
  helm: '3.22.2',
} as const;
export type Component = keyof typeof componentReleases;

/** The components whose running versions Slipway reads and patches. */
export const patchableComponents = ['containerd', 'runc', 'flannel'] as const satisfies Component[];

/** The plan's version of a component, or the default. */
export const releaseFor = ({ kubernetes }: Plan, component: Component): string =>
  kubernetes.components?.[component] ?? componentReleases[component];

/** containerd's end-of-life dates (ISO 8601), from its RELEASES.md. For 2.4, that gives only the year, 2027. */
export const containerdSupportedUntil: Readonly<Record<string, string>> = {
  '2.0': '2027-03-31',
  '2.1': '2026-07-03',
  '2.2': '2026-11-06',
  '2.3': '2028-04-30',
};

/** The Kubernetes minor for new plans: the newest known to work with both Rainbond and containerd. */
const usualMinor = 36;

/** Returns the newest patch release with known image tags, such as `v1.36.8`, or null if there is none. */
export function newestPatchOf(minor: number): string | null {
  const patch = kubernetesReleases[minor]?.images.at(-1)?.to;
  return patch === undefined ? null : `v1.${minor}.${patch}`;
}

/** The Kubernetes version for new plans. */
export const defaultKubernetesVersion = newestPatchOf(usualMinor) ?? '';
