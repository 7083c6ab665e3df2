import type { ArtifactList } from '@/lib/artifacts/artifact-list';
import { isStored } from '@/lib/artifacts/fetch/store';
import { listArtifacts } from '@/lib/artifacts/list-artifacts';
import { type CachedArtifacts, findArtifacts, readCachedArtifacts } from '@/lib/artifacts/resolve/find-artifacts';
import { type UnavailableArtifacts, unavailableArtifactsOf } from '@/lib/artifacts/resolve/unavailable';
import { loadInstalledState } from '@/lib/cluster/installed';
import { withPinnedReleases } from '@/lib/cluster/pinned-releases';
import { logUnexpected } from '@/lib/log/log';
import { artifactSource } from '@/lib/plan/artifact-source';
import type { FactsByHost } from '@/lib/plan/facts';
import type { Plan } from '@/lib/plan/schema';
import { sourcesOfPlan } from '@/lib/plan/sources/sources-of-plan';
import { artifactStore } from '@/lib/store/data-dir';
import { factsOf } from '@/lib/store/facts';
import { resolveSourceCredentials } from '@/lib/store/open-sources';
import { getPlan } from '@/lib/store/plans';

/** Totals of the artifacts that an install downloads. */
export type ArtifactTotals = {
  files: number;
  images: number;
  packages: number;
  bytes: number;
  /** How much of `bytes` Slipway has already cached. */
  hereBytes: number;
  hosts: string[];
  /** When the sources were queried, in milliseconds since the epoch. */
  at: number;
};

/** Progress of the artifact lookup. */
export type ArtifactSearch =
  | { state: 'asking'; done: number; total: number }
  | { state: 'found' }
  | ({ state: 'failed' } & UnavailableArtifacts);

/** Artifacts that Slipway downloads for this plan; null if the plan supplies its own or needs none. */
export function artifactsToDownload(plan: Plan, facts: FactsByHost): ArtifactList | null {
  return artifactSource(plan) === 'console' ? listArtifacts(plan, facts) : null;
}

/** The cached lookup result; null before the first lookup. */
export function knownArtifacts(plan: Plan, list: ArtifactList): Promise<CachedArtifacts | null> {
  return readCachedArtifacts(artifactStore(), list, sourcesOfPlan(plan));
}

export async function computeArtifactTotals({ downloads, index, at }: CachedArtifacts): Promise<ArtifactTotals> {
  const here = await Promise.all(downloads.map((download) => isStored(artifactStore(), download)));
  const sum = (files: typeof downloads) => files.reduce((total, { sizeBytes }) => total + sizeBytes, 0);
  const packages = downloads.filter(({ path }) => path.startsWith('packages/')).length;
  const parts = downloads.filter(({ path }) => path.startsWith('images/')).length;
  return {
    files: downloads.length - packages - parts,
    images: index.images.length,
    packages,
    bytes: sum(downloads),
    hereBytes: sum(downloads.filter((_, at) => here[at])),
    hosts: [...new Set(downloads.map(({ url }) => new URL(url).host))].sort(),
    at,
  };
}

const place = globalThis as typeof globalThis & { slipwaySearches?: Map<string, ArtifactSearch> };
place.slipwaySearches ??= new Map();
const searches = place.slipwaySearches;

/** Returns the progress or result of a plan's artifact lookup. `begin` starts a new lookup unless one is running. */
export async function getArtifactSearch(planId: string, begin: boolean): Promise<ArtifactSearch> {
  const last = searches.get(planId);
  if (last && (last.state === 'asking' || !begin)) return last;
  const started: ArtifactSearch = { state: 'asking', done: 0, total: 0 };
  searches.set(planId, started);
  void search(planId).then(
    (ended) => searches.set(planId, ended),
    (error: unknown) => {
      logUnexpected('artifacts', planId.slice(0, 8), error);
      searches.delete(planId);
    },
  );
  return started;
}

async function search(planId: string): Promise<ArtifactSearch> {
  const plan = withPinnedReleases((await getPlan(planId)).document, await loadInstalledState(planId));
  const list = artifactsToDownload(plan, await factsOf(plan.hosts));
  if (!list) return { state: 'found' };
  try {
    await findArtifacts(artifactStore(), list, await resolveSourceCredentials(plan), {
      onProgress: (progress) => searches.set(planId, { state: 'asking', ...progress }),
    });
    return { state: 'found' };
  } catch (error) {
    const unavailable = unavailableArtifactsOf(error);
    if (!unavailable) throw error;
    return { state: 'failed', ...unavailable };
  }
}
