import { readdir } from 'node:fs/promises';

/**
 * Counts unrelated entries that a new bundle would be mixed with. Returns 0 if the folder is missing, empty or already
 * a complete or partial bundle.
 */
export async function countUnrelatedEntries(folder: string): Promise<number> {
  try {
    const found = await readdir(folder);
    return found.some((name) => name === 'sha256sums.txt' || name.startsWith('.slipway-')) ? 0 : found.length;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return 0;
    throw error;
  }
}
