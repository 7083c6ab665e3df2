import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Pool, PoolClient } from 'pg';
import { removeStoredFiles, type StoredFile, storedFiles } from '@/lib/artifacts/fetch/prune';
import { listArtifacts } from '@/lib/artifacts/list-artifacts';
import { resolutionCachePath } from '@/lib/artifacts/resolve/find-artifacts';
import { deleteCachedLists, partitionCachedLists } from '@/lib/artifacts/resolve/kept-lists';
import type { Download } from '@/lib/plan/images/bundle-index';
import { sourcesOfPlan } from '@/lib/plan/sources/sources-of-plan';
import { artifactStore } from '@/lib/store/data-dir';
import { factsOf } from '@/lib/store/facts';
import { inTransaction } from '@/lib/store/in-transaction';
import { listPlans } from '@/lib/store/plans';

const dayMs = 86_400_000;
/** Files that no plan needs are deleted automatically after this many days without use. */
export const artifactRetentionDays = 30;
/** Minimum age for manual cleanup, which protects downloads in progress. */
const shortestDays = 1;

export type ArtifactCacheUsage = {
  bytes: number /** Size of files that no plan needs and that were unused for a day. */;
  unusedBytes: number;
};

const total = (files: StoredFile[]) => files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);

export async function artifactCacheUsage(pool: Pool): Promise<ArtifactCacheUsage> {
  const { files, unused } = await look(pool, shortestDays);
  return { bytes: total(files), unusedBytes: total(unused) };
}

/** Deletes files that no plan needs and that were unused for `days`. @returns the bytes freed. */
export async function pruneArtifactCache(pool: Pool, days: number = shortestDays): Promise<number> {
  const { unused, oldLists } = await look(pool, days);
  await deleteCachedLists(oldLists);
  if (unused.length === 0) return 0;
  return inTransaction(pool, async (client) => {
    // The lock makes new and retried runs wait until the deletion ends, so they download any missing files.
    await client.query(`SET LOCAL lock_timeout = '5s'`);
    await client.query('LOCK TABLE run IN SHARE MODE');
    const needed = await filesOfRuns(client, periods(days));
    return removeStoredFiles(
      artifactStore(),
      unused.filter(({ sha256 }) => !needed.has(sha256)),
    );
  });
}

const periods = (days: number) => ({
  since: new Date(Date.now() - days * dayMs),
  retried: new Date(Date.now() - artifactRetentionDays * dayMs),
});

async function look(pool: Pool, days: number) {
  const store = artifactStore();
  const since = Date.now() - days * dayMs;
  const files = await storedFiles(store);
  const plans = await listPlans();
  const wanted = new Set<string>();
  for (const { document } of plans)
    if (document)
      wanted.add(
        resolutionCachePath(store, listArtifacts(document, await factsOf(document.hosts)), sourcesOfPlan(document)),
      );
  const lists = await partitionCachedLists(store, wanted, since);
  const bundles = await Promise.all(plans.map(({ id }) => sumsOfBundle(store, id)));
  const needed = new Set([...lists.sums, ...bundles.flat(), ...(await filesOfRuns(pool, periods(days)))]);
  const unused = files.filter(({ sha256, at }) => at < since && !needed.has(sha256));
  return { files, unused, oldLists: lists.old };
}

/** Checksums of the files in a plan's bundle. They must stay, because the archive is assembled on download. */
async function sumsOfBundle(store: string, planId: string): Promise<string[]> {
  try {
    const text = await readFile(path.join(store, 'bundles', `${planId}.json`), 'utf8');
    const { parts } = JSON.parse(text) as { parts?: { downloads: Download[] } };
    return parts?.downloads.map(({ sha256 }) => sha256) ?? [];
  } catch (error) {
    if (error instanceof SyntaxError || (error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}

/**
 * Checksums of files that runs may still need: active runs, runs that ended after `since`, and unsuccessful runs that
 * ended after `retried`, which can still be retried.
 */
async function filesOfRuns(
  client: Pool | PoolClient,
  { since, retried }: { since: Date; retried: Date },
): Promise<Set<string>> {
  const { rows } = await client.query<{ sha256: string }>(
    `SELECT DISTINCT file ->> 'sha256' AS sha256
     FROM run, jsonb_array_elements(runbook -> 'steps') step,
       jsonb_array_elements(coalesce(step -> 'downloads', '[]') || coalesce(step -> 'uploads', '[]')) file
     WHERE state IN ('queued', 'running') OR finished_at >= $1::timestamptz AT TIME ZONE 'utc'
       OR (state <> 'succeeded' AND finished_at >= $2::timestamptz AT TIME ZONE 'utc')`,
    [since, retried],
  );
  return new Set(rows.map(({ sha256 }) => sha256));
}
