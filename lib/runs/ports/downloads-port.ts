import type { Download } from '@/lib/plan/images/bundle-index';

/** The engine's interface for downloading files to Slipway. `store-downloads.ts` implements it with `lib/artifacts`. */
export type RunDownloads = {
  /** Root folder of the downloaded files. */
  folder: string;
  /** A file's path relative to `folder`. */
  sourceOf: (file: { sha256: string }) => string;
  missing: (files: Download[]) => Promise<Download[]>;
  /** @throws DownloadFailure if any download fails; the other files are still stored. */
  fetch: (files: Download[], options: FetchOptions) => Promise<void>;
  /** Deletes long-unused files. Called after a successful run. */
  tidy: () => Promise<void>;
};

export type FetchOptions = {
  /** The plan whose mirrors and credentials are used. */
  planId: string;
  planRevision: number;
  signal: AbortSignal;
  onProgress: (doneBytes: number) => void;
  onFile: (file: Download) => void;
  /** Called for a slow source. `left` means the download continues from another source. */
  onSlow: (source: { path: string; url: string; bytesPerSecond: number; left: boolean }) => void;
};

/**
 * A failed download from one source. Messages: `cause.<code>` and `advice.<code>` in messages/<language>/fetch.json.
 */
export type SourceError = { path: string; url: string; code: string; values: Record<string, string | number> };

export class DownloadFailure extends Error {
  override readonly name = 'DownloadFailure';

  constructor(readonly sources: SourceError[]) {
    super(sources.map(({ path, url, code }) => [path, url, code].filter(Boolean).join(' ')).join('\n'));
  }
}
