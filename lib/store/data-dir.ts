import path from 'node:path';

/**
 * The folder that holds what the console must not lose: the embedded PostgreSQL and the master key.
 * `SLIPWAY_DATA`, else `data` in the folder where the console was started.
 */
export function dataDir(): string {
  // Or the build takes it for any file of the checkout, and lists all of them for each page.
  return path.resolve(/* turbopackIgnore: true */ process.env.SLIPWAY_DATA || 'data');
}

/** Where files that were fetched for installs are kept by their checksum. They can be fetched again: no backup needs them. */
export const artifactStore = (): string => path.join(dataDir(), 'artifacts');

/** Cache of the checksums of bundles, so that each file is hashed once. */
export const bundleCacheDir = (): string => path.join(dataDir(), 'bundles');
