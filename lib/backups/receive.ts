import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { ReadableStream } from 'node:stream/web';
import { validateBackupHeader } from '@/lib/store/backup/inspect-backup';
import { backupsFolder, dropOldBackups, newBackupFile } from '@/lib/store/backup/kept-backups';
import { checkBackupFile } from '@/lib/store/backup/read-file';
import { inheritFolderOwner } from '@/lib/store/inherit-folder-owner';

const place = globalThis as typeof globalThis & { slipwayUploads?: Set<string> };
place.slipwayUploads ??= new Set();
const arriving = place.slipwayUploads;

/**
 * Validates and stores an uploaded backup, and returns its name. The browser first sends only the start (`headOnly`,
 * which returns null), so that an unusable file is rejected before the full upload.
 * @throws BackupError
 */
export async function receiveBackup(body: ReadableStream, headOnly: boolean): Promise<string | null> {
  const folder = backupsFolder();
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await dropHalfUploads(folder);
  const file = await newBackupFile('uploaded');
  const half = `${file}.${headOnly ? 'head' : 'part'}`;
  arriving.add(half);
  try {
    const output = createWriteStream(half, { mode: 0o600, flags: 'wx', flush: !headOnly });
    if (headOnly) {
      await pipeline(Readable.fromWeb(body), output);
      await validateBackupHeader(half);
      return null;
    }
    await pipeline(Readable.fromWeb(body), checked, output);
    await validateBackupHeader(half);
    inheritFolderOwner(half);
    await rename(half, file);
  } finally {
    await rm(half, { force: true });
    arriving.delete(half);
  }
  await dropOldBackups('uploaded');
  return path.basename(file);
}

/**
 * Validates a backup while streaming it, because reading a large file again could exceed a proxy's timeout. Drains a
 * corrupt upload too, because browsers read the response only after sending the whole body.
 */
async function* checked(body: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const copy = new PassThrough();
  let failure: unknown = null;
  const checking = checkBackupFile(copy).catch((error: unknown) => {
    failure = error;
    copy.destroy();
  });
  try {
    for await (const chunk of body) {
      if (failure === null && !copy.write(chunk)) await Promise.race([once(copy, 'drain'), checking]);
      if (failure === null) yield chunk;
    }
    copy.end();
    await checking;
    if (failure !== null) throw failure;
  } finally {
    copy.destroy();
  }
}

/** Deletes partial uploads left by an interrupted Slipway process. */
async function dropHalfUploads(folder: string): Promise<void> {
  const names = await readdir(folder);
  const half = names.filter((name) => /^uploaded-[0-9TZ-]+\.slipway\.(part|head)$/.test(name));
  for (const file of half.map((name) => path.join(folder, name)))
    if (!arriving.has(file)) await rm(file, { force: true });
}
