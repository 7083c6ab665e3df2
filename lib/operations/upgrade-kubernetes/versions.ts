import { likelyKubeadmImagesOf } from '@/lib/plan/images/kubernetes-images';
import type { EtcdStep } from '@/lib/plan/kubernetes/etcd-step';
import { newestPatchOf } from '@/lib/plan/releases/component-releases';
import { installable, kubernetesReleases } from '@/lib/plan/releases/kubernetes-releases';
import { isAtLeast, isUpstreamRelease, kubernetesMinor, parseVersion } from '@/lib/plan/releases/version';

/** The running versions, which differ between hosts during an unfinished upgrade. */
export type RunningVersions = {
  /** The oldest and the newest API server. */
  oldest: string;
  newest: string;
  /** The oldest kubelet. */
  kubelet: string;
};

/** Why a version can't be chosen. Texts: `operations.upgrade-kubernetes.version.<why>`. */
export type IneligibleVersion = { version: string; why: 'runs' | 'older' | 'skips' | 'unknown'; first: string };

const newestFirst = (one: string, other: string): number => {
  const [a = [], b = []] = [parseVersion(one) ?? undefined, parseVersion(other) ?? undefined];
  return (b[1] ?? 0) - (a[1] ?? 0) || (b[2] ?? 0) - (a[2] ?? 0);
};

/** Splits versions into eligible upgrade targets, newest first, and ineligible ones with a reason. */
export function classifyUpgradeVersions(
  known: string[],
  running: RunningVersions,
): { fit: string[]; unfit: IneligibleVersion[] } {
  const fit: string[] = [];
  const unfit: IneligibleVersion[] = [];
  for (const version of [...new Set(known)].toSorted(newestFirst)) {
    const why = unfitFor(version, running);
    if (why === null) fit.push(version);
    else unfit.push({ version, why, first: why === 'skips' ? nextMinor(running) : '' });
  }
  return { fit, unfit };
}

function unfitFor(version: string, { oldest, newest, kubelet }: RunningVersions): IneligibleVersion['why'] | null {
  const minor = kubernetesMinor(version) ?? 0;
  if (!isUpstreamRelease(version) || minor > installable.newest) return 'unknown';
  if (isAtLeast(version, newest) !== true) return 'older';
  if (isAtLeast(oldest, version) && isAtLeast(kubelet, version)) return 'runs';
  return minor > (kubernetesMinor(oldest) ?? 0) + 1 ? 'skips' : null;
}

const nextMinor = ({ oldest }: RunningVersions): string => newestPatchOf((kubernetesMinor(oldest) ?? 0) + 1) ?? '';

/** Prefers the current minor version's latest patch, as the smallest change; otherwise the newest version. */
export function defaultUpgradeVersion(fit: string[], { newest }: RunningVersions): string | undefined {
  return fit.find((version) => kubernetesMinor(version) === kubernetesMinor(newest)) ?? fit[0];
}

/** Releases whose images are known, and so can be downloaded without a bundle. */
export function knownReleases({ oldest }: RunningVersions): string[] {
  const present = kubernetesMinor(oldest) ?? 0;
  return Object.entries(kubernetesReleases).flatMap(([key, { images }]) => {
    const minor = Number(key);
    if (minor < present) return [];
    const patches = images.flatMap(({ from, to }) => Array.from({ length: to - from + 1 }, (_, index) => from + index));
    // For later minor versions, offer only the latest patch.
    return (minor === present ? patches : patches.slice(-1)).map((patch) => `v1.${minor}.${patch}`);
  });
}

/** The releases to offer online: the known ones, and those of `others` whose minor version is known. */
export const onlineReleases = (running: RunningVersions, others: string[]): string[] => [
  ...knownReleases(running),
  // The newest running version lets an interrupted upgrade to an unlisted patch continue.
  ...[running.newest, ...others].filter((version) => likelyKubeadmImagesOf(version) !== null),
];

/** The newest suitable etcd image tag in the bundle, or null. */
export function findEtcdImageTag(images: string[], { oldest }: EtcdStep): string | null {
  const line = parseVersion(oldest)?.slice(0, 2).join('.');
  const tags = images.flatMap((name) => /(?:^|\/)etcd:([\d.]+-\d+)$/.exec(name)?.[1] ?? []);
  const fit = tags.filter((tag) => tag.startsWith(`${line}.`) && isAtLeast(tag, oldest));
  return fit.toSorted((a, b) => (isAtLeast(a, b) ? -1 : 1))[0] ?? null;
}
