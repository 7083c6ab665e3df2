import { BackupFailure, isFailure } from './failure';
import {
  contentOf,
  type Manifest,
  manifestPart,
  manifestSchema,
  manifestTag,
  planTag,
  withMissingParts,
} from './manifest';
import type { Repository, ResticSnapshot } from './repository';
import { releasePruneSpace, reservePruneSpace } from './reserve';
import { namesIn } from './storage/storage';
import { withStorage } from './storage/with-storage';
import { PendingUploads } from './volumes/pending-uploads';

export const backupTag = (id: string): string => `backup:${id}`;
const backupOf = ({ tags }: ResticSnapshot) => tags.find((tag) => tag.startsWith('backup:'))?.slice('backup:'.length);
const isManifest = ({ tags }: ResticSnapshot) => tags.includes(manifestTag);

export const tagsOf = ({ planId, id }: Pick<Manifest, 'planId' | 'id'>): string[] => [planTag(planId), backupTag(id)];

type Snapshots = Record<'main' | 'volumes', ResticSnapshot[]>;

/** A backup target's contents. `backups` is newest first; `broken` lists the IDs with unreadable manifests. */
export type Listing = { backups: Manifest[]; broken: string[]; snapshots: Snapshots };

async function snapshotsOf(repository: Repository): Promise<Snapshots> {
  const [main, volumes] = await Promise.all([repository.snapshots(), repository.volumes.snapshots()]);
  return { main, volumes };
}

const lostParts = ({ parts }: Manifest, { main, volumes }: Snapshots) =>
  Object.entries(parts).filter(([, part]) => !(part.files ? volumes : main).some(({ id }) => id === part.snapshot));

const hasLostParts = ({ missing }: Manifest) => missing.some(({ why }) => why === 'lost');

/**
 * Lists a repository's backups. Parts that are no longer at the target are marked as missing.
 *
 * @param known manifests that needn't be read again
 */
export async function listBackups(repository: Repository, known: Manifest[] = []): Promise<Listing> {
  const snapshots = await snapshotsOf(repository);
  const backups: Manifest[] = [];
  const broken: string[] = [];
  const left = [...new Map(snapshots.main.filter(isManifest).map((each) => [backupOf(each) ?? each.id, each]))];
  const read = (snapshot: string) =>
    repository.readJson(snapshot, manifestPart).then(
      (found) => manifestSchema.safeParse(found).data,
      // `restic repair snapshots` truncates a damaged manifest.
      (error: unknown) =>
        isFailure(error, 'backup-damaged') || error instanceof SyntaxError ? undefined : Promise.reject(error),
    );
  const work = async () => {
    for (let next = left.shift(); next; next = left.shift()) {
      const [id, snapshot] = next;
      // Reread a manifest with lost parts, which may have reappeared.
      const manifest = known.find((each) => each.id === id && !hasLostParts(each)) ?? (await read(snapshot.id));
      if (!manifest) {
        broken.push(id);
        continue;
      }
      const lost = lostParts(manifest, snapshots).map(([part, saved]) => contentOf(part, saved));
      backups.push(
        withMissingParts(
          manifest,
          lost.map((each) => ({ ...each, why: 'lost', detail: '' })),
        ),
      );
    }
  };
  await Promise.all([work(), work(), work()]);
  return { backups: backups.sort((a, b) => b.at - a.at), broken, snapshots };
}

/**
 * Commits the backup. A retried run, which may have saved more parts, replaces its manifest.
 * @throws BackupFailure `backup-incomplete`
 */
export async function writeManifest(repository: Repository, manifest: Manifest): Promise<void> {
  const snapshots = await snapshotsOf(repository);
  const lost = lostParts(manifest, snapshots).map(([part]) => part);
  if (lost.length > 0) throw new BackupFailure('backup-incomplete', repository.location, lost.join(', '));
  await repository.saveJson(manifestPart, [...tagsOf(manifest), manifestTag], manifest);
  await repository.forget(snapshots.main.filter((each) => isManifest(each) && backupOf(each) === manifest.id));
}

/** `leftoversOf`: also delete the orphaned snapshots of this plan's failed runs. It must not be saving a backup. */
type Deletion = { ids: string[]; leftoversOf?: string };

/**
 * Never selects a snapshot that a remaining manifest references, because hosts control the tags and times in the
 * volumes repository.
 */
export function unneededSnapshots({ backups, broken, snapshots }: Listing, { ids, leftoversOf }: Deletion): Snapshots {
  const namedBy = (some: Manifest[]) =>
    new Set(some.flatMap(({ parts }) => Object.values(parts).map(({ snapshot }) => snapshot)));
  const needed = namedBy(backups.filter(({ id }) => !ids.includes(id)));
  const named = namedBy(backups);
  const isOwn = ({ tags }: ResticSnapshot) => leftoversOf !== undefined && tags.includes(planTag(leftoversOf));
  // No manifest reliably lists these backups' snapshots: `restic copy` and `restic repair` change IDs, and another plan
  // may be saving now.
  const uncertain = new Set([
    ...broken,
    ...backups.filter(hasLostParts).map(({ id }) => id),
    ...snapshots.main.flatMap((each) => (isOwn(each) ? [] : (backupOf(each) ?? []))),
  ]);
  const unneeded = (each: ResticSnapshot, mayBeLeftover: boolean) => {
    const backup = backupOf(each) ?? '';
    if (needed.has(each.id)) return false;
    return named.has(each.id) || ids.includes(backup) || (mayBeLeftover && !uncertain.has(backup));
  };
  return {
    main: snapshots.main.filter((each) => unneeded(each, isOwn(each) && !isManifest(each))),
    volumes: snapshots.volumes.filter((each) => unneeded(each, leftoversOf !== undefined)),
  };
}

/**
 * Deletes backups from both repositories and frees their space. Safe to repeat. With `leftoversOf`, the volumes' space is freed only once no
 * upload can be resumed.
 *
 * @param onRemaining gets the remaining backups before the slow part begins
 */
export async function deleteBackups(
  repository: Repository,
  listing: Listing,
  deletion: Deletion,
  onRemaining: (backups: Manifest[]) => Promise<void>,
): Promise<void> {
  // restic omits snapshots that it can't read. If one is a manifest, its parts look like leftovers.
  const stored = await withStorage(repository.access, (storage) => namesIn(storage, 'snapshots'));
  const allListed = stored.every((name) => listing.snapshots.main.some(({ id }) => id === name));
  const { main, volumes } = unneededSnapshots(listing, allListed ? deletion : { ids: deletion.ids });
  const pending = new PendingUploads(repository.volumes.access);
  const uploads = await pending.state();
  if (main.length + volumes.length + deletion.ids.length === 0 && uploads !== 'expired') return;
  const prune = (each: Repository) =>
    each.prune().catch(async (error: unknown) => {
      if (!isFailure(error, 'backup-full')) throw error;
      await releasePruneSpace(repository);
      await each.prune();
    });
  // Manifests first: an interruption must not leave one without its parts.
  await repository.forget(main.filter(isManifest));
  await onRemaining(listing.backups.filter(({ id }) => !deletion.ids.includes(id)));
  await repository.volumes.forget(volumes);
  if (uploads !== 'resumable' || deletion.leftoversOf === undefined) {
    await prune(repository.volumes);
    await pending.clear();
  }
  // Forget these snapshots last, so that the next backup can detect an interrupted deletion.
  await repository.forget(main.filter((each) => !isManifest(each)));
  await prune(repository);
  await reservePruneSpace(repository);
}
