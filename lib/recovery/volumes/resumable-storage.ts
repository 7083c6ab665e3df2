import { mkdir, mkdtemp, open, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { forEachWithConcurrency } from '@/lib/concurrency';
import { type Access, runRestic } from '../restic';
import { namesIn, packFile, type Storage } from '../storage/storage';
import { PendingUploads } from './pending-uploads';

/** Enough for the header of a pack with a hundred blobs. */
const usualHeaderBytes = 4096;

/**
 * Lets restic reuse what an interrupted transfer of these parts has uploaded. restic deduplicates only against its index, which it saves
 * every ten minutes, so this records each new pack and indexes those of earlier attempts.
 */
export function resumableStorage(volumes: Access, storage: Storage, parts: string[]): Storage {
  const pending = new PendingUploads(volumes);
  let resumed: Promise<void> | undefined;
  const resume = async () => {
    const packs = await pending.unindexedPacks(parts);
    if (packs.length === 0) return;
    await volumes.log?.(`resuming an interrupted upload; uploaded packs: ${packs.length}`);
    await indexPacks(volumes, storage, packs);
    await pending.markIndexed(parts);
  };
  return {
    ...storage,
    async list(folder) {
      // restic has its lock by now, so no prune can delete a pack while it is being indexed.
      if (folder === 'index') {
        resumed ??= resume();
        await resumed;
      }
      return storage.list(folder);
    },
    async write(file, content) {
      if (file.startsWith('data/')) await pending.addPack(parts, path.posix.basename(file));
      await storage.write(file, content);
    },
  };
}

/**
 * Adds an index of these packs. At the target, `restic repair index` would have to wait for all other transfers. It therefore runs on a
 * temporary repository of sparse files that contain only the packs' headers.
 */
async function indexPacks(volumes: Access, storage: Storage, packs: string[]): Promise<void> {
  const folder = await mkdtemp(path.join(tmpdir(), 'slipway-index-'));
  const local = (file: string) => path.join(/* turbopackIgnore: true */ folder, file);
  const put = async (file: string, content: Buffer | null, position = 0) => {
    if (!content) return;
    await mkdir(path.dirname(local(file)), { recursive: true });
    const handle = await open(local(file), 'w');
    await handle.write(content, 0, content.length, position).finally(() => handle.close());
  };
  try {
    await mkdir(local('index'));
    for (const file of ['config', ...(await namesIn(storage, 'keys')).map((name) => `keys/${name}`)])
      await put(file, await storage.read(file));
    await forEachWithConcurrency(packs.map(packFile), 8, async (file) => {
      const size = (await storage.size(file)) ?? 0;
      const header = await headerOf(storage, file, size);
      if (header) await put(file, header, size - header.length);
    });
    // The copy has the repository's ID, and would share its cache.
    await runRestic({ ...volumes, target: { kind: 'folder', path: folder } }, ['repair', 'index', '--no-cache']);
    for (const name of await readdir(local('index')))
      await storage.write(`index/${name}`, await readFile(local(`index/${name}`)));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** A pack ends with its header and four bytes for the header's length. Returns null if the pack is missing or incomplete. */
async function headerOf(storage: Storage, file: string, size: number): Promise<Buffer | null> {
  const last = (length: number) => storage.read(file, { start: size - length, length });
  const end = size > 0 ? await last(Math.min(size, usualHeaderBytes)) : null;
  if (!end || end.length < 4) return null;
  const length = end.readUInt32LE(end.length - 4) + 4;
  if (length > size) return null;
  return length > end.length ? last(length) : end;
}
