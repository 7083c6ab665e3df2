import path from 'node:path';
import type { Pool } from 'pg';
import { FetchError } from '@/lib/artifacts/fetch/failure';
import { fetchAll } from '@/lib/artifacts/fetch/fetch-all';
import { isStored, storedFile } from '@/lib/artifacts/fetch/store';
import { migratePlan } from '@/lib/plan/document/migrate-plan';
import { artifactStore } from '@/lib/store/data-dir';
import { resolveSourceCredentials } from '@/lib/store/open-sources';
import { DownloadFailure, type RunDownloads } from './downloads-port';
import { artifactRetentionDays, pruneArtifactCache } from './store-space';

/** Downloads into Slipway's artifact cache, which all runs share. */
export function storeDownloads(pool: Pool): RunDownloads {
  const folder = artifactStore();
  return {
    folder,
    tidy: async () => void (await pruneArtifactCache(pool, artifactRetentionDays)),
    sourceOf: (file) => path.relative(folder, storedFile(folder, file)),
    missing: async (files) => {
      const there = await Promise.all(files.map((file) => isStored(folder, file)));
      return files.filter((_, index) => !there[index]);
    },
    fetch: async (files, { planId, planRevision, signal, onProgress, onFile, onSlow }) => {
      const { rows } = await pool.query<{ document: unknown }>(
        'SELECT document FROM plan_revision WHERE plan_id = $1 AND number = $2',
        [planId, planRevision],
      );
      const told = new Set<string>();
      const sources = await resolveSourceCredentials(migratePlan(rows[0]?.document));
      await fetchAll(files, {
        store: folder,
        sources,
        signal,
        onSlow,
        onProgress: (progress) => {
          onProgress(progress.doneBytes);
          for (const done of progress.files.filter(({ state }) => state === 'done')) {
            const file = files.find((each) => each.path === done.path);
            if (file && !told.has(done.path)) onFile(file);
            told.add(done.path);
          }
        },
      }).catch((error: unknown) => {
        throw error instanceof FetchError ? new DownloadFailure(error.failures) : error;
      });
    },
  };
}
