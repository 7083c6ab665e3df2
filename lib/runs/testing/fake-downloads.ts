import type { Download } from '@/lib/plan/images/bundle-index';
import type { FetchOptions, RunDownloads } from '../ports/downloads-port';

/** A store of files in memory, which outlives any driver. */
export class FakeDownloads implements RunDownloads {
  readonly folder = '/store';
  readonly there = new Set<string>();
  readonly fetched: string[] = [];
  tidied = 0;
  /** Called before each file, so a test can delay or fail the download. */
  on: (file: Download, options: FetchOptions) => void | Promise<void> = () => {};

  sourceOf = ({ sha256 }: { sha256: string }): string => `sha256/${sha256}`;

  tidy = async (): Promise<void> => {
    this.tidied++;
  };

  missing = async (files: Download[]): Promise<Download[]> => files.filter(({ sha256 }) => !this.there.has(sha256));

  fetch = async (files: Download[], options: FetchOptions): Promise<void> => {
    const { signal, onProgress, onFile } = options;
    let bytes = 0;
    for (const file of files) {
      signal.throwIfAborted();
      if (!this.there.has(file.sha256)) {
        await this.on(file, options);
        signal.throwIfAborted();
        this.there.add(file.sha256);
        this.fetched.push(file.path);
        onFile(file);
      }
      bytes += file.sizeBytes;
      onProgress(bytes);
    }
  };
}
