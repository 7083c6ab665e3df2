import { createHash, randomInt } from 'node:crypto';
import path from 'node:path';
import { forEachWithConcurrency } from '@/lib/concurrency';
import { BackupFailure, isFailure } from './failure';
import { type Access, runRestic } from './restic';
import { isResticName, namesIn, packFile } from './storage/storage';
import { withStorage } from './storage/with-storage';
import { locationOf } from './target';

type Options = {
  /** Skips the packs that these snapshots also use, except for a random `sample` of that many. */
  except?: { snapshots: string[]; sample: number };
  onBytes?: (bytes: number) => void;
};

/**
 * Verifies the snapshots' structure and the checksums of the files that they need, with one request per pack. restic's own `check` can't
 * select snapshots, and its `dump` makes a request per saved file. Takes no lock and writes nothing.
 *
 * @throws BackupFailure `backup-damaged`, even if the damaged bytes of a pack belong to another snapshot
 */
export function verifySnapshots(access: Access, snapshots: string[], { except, onBytes }: Options = {}): Promise<void> {
  return withStorage(access, async (storage) => {
    const verify = (files: string[]) =>
      forEachWithConcurrency(files, 3, async (file) => {
        const content = await storage.read(file);
        onBytes?.(content?.length ?? 0);
        if (content && createHash('sha256').update(content).digest('hex') === path.posix.basename(file)) return;
        const detail = `${file} ${content ? 'has a wrong checksum' : 'is missing'}`;
        throw new BackupFailure('backup-damaged', locationOf(access.target), detail);
      });
    // restic would read these from its cache.
    await verify([
      ...snapshots.map((id) => `snapshots/${id}`),
      ...(await namesIn(storage, 'index')).map((id) => `index/${id}`),
    ]);
    const all = await namesIn(storage, 'snapshots');
    const packs = new Set(await packsOf(access, snapshots, all));
    if (except && packs.size > except.sample) {
      const others = await packsOf(access, except.snapshots, all).catch((error: unknown): string[] => {
        if (isFailure(error, 'backup-damaged')) return [];
        throw error;
      });
      const shared = others.filter((pack) => packs.has(pack));
      for (let left = except.sample; left > 0 && shared.length > 0; left--) shared.splice(randomInt(shared.length), 1);
      for (const pack of shared) packs.delete(pack);
    }
    await verify([...packs].map(packFile));
  });
}

/** The packs that would remain if all other snapshots were pruned. Planning that fails if a needed tree, blob or pack is missing. */
async function packsOf(access: Access, snapshots: string[], all: string[]): Promise<string[]> {
  // Short IDs keep tens of thousands of snapshots within the limit for a command line.
  const others = all.filter((id) => !snapshots.includes(id)).map((id) => id.slice(0, 12));
  const dryRun = ['forget', '--dry-run', '--no-lock', '--prune', '--verbose', '--max-unused=unlimited'];
  const plan = others.length > 0 ? await runRestic(access, [...dryRun, ...others]) : '';
  const lists = [
    ...plan.matchAll(/^Would have removed the following (?:unreferenced|no longer used) packs:\n\{(.*)\}$/gm),
  ];
  // restic plans nothing if it has no snapshot to forget.
  if (lists.length === 0) await runRestic(access, ['check', '--no-lock', '--quiet']);
  const unused = new Set(lists.flatMap(([, ids = '']) => ids.split(' ')));
  const packs = (await runRestic(access, ['list', 'packs', '--no-lock'])).split('\n').filter(isResticName);
  // The plan abbreviates IDs, so ambiguous ones count as used.
  return [...Map.groupBy(packs, (id) => id.slice(0, 8))].flatMap(([short, ids]) =>
    unused.has(short) && ids.length === 1 ? [] : ids,
  );
}
