import { statfs } from 'node:fs/promises';
import { StoreError } from '../store-error';

/** Recovery writes a checkpoint, and may need new WAL segments of 16 MiB. */
const neededMiB = 64;

/** Explains a failed start. PostgreSQL's log can't, because it is on the same disk. @throws StoreError `disk-full` */
export async function assertDiskSpace(folder: string): Promise<void> {
  const { bavail, bsize, files, ffree } = await statfs(folder);
  const freeMiB = Math.floor((bavail * bsize) / 2 ** 20);
  const noInodes = files > 0 && ffree === 0;
  if (freeMiB >= neededMiB && !noInodes) return;
  throw new StoreError(
    'disk-full',
    `PostgreSQL can't start: the disk of ${folder} has ${noInodes ? 'no inodes' : `${freeMiB} MiB`} free. Free at least ${neededMiB} MiB, for example by moving old backups or bundles, and start again. Don't delete anything inside that folder.`,
  );
}
