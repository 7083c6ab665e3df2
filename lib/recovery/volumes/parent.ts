import type { Manifest, SavedPart } from '../manifest';

/** A write through mmap may leave a file's times unchanged, so even live copies are read in full this often. */
const fullReadMs = 7 * 86_400_000;

/**
 * Returns the copy whose content a live copy may reuse for files with unchanged times.
 *
 * @param backups newest first
 */
export function reusableCopy(backups: Pick<Manifest, 'parts'>[], part: string, now: number): SavedPart | undefined {
  const newest = backups.map(({ parts }) => parts[part]).find(Boolean);
  if (newest?.fullReadAt === undefined) return undefined;
  const age = now - newest.fullReadAt;
  return age >= 0 && age < fullReadMs ? newest : undefined;
}
