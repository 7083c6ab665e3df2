import { backupTag, type Listing } from './catalog';
import { contentOf, type Manifest, manifestTag, type SavedPart, sameCluster } from './manifest';
import type { Repository } from './repository';
import { verifySnapshots } from './verify-snapshots';

/** About 512 MiB. Small repositories are thus read in full. */
const sampledPacks = 32;

const copiesByContent = (backups: Manifest[]) =>
  Map.groupBy(
    backups
      .toSorted((a, b) => a.at - b.at)
      .flatMap(({ at, parts }) => Object.entries(parts).map(([part, saved]) => ({ ...saved, part, at }))),
    (copy) => JSON.stringify(contentOf(copy.part, copy)),
  );

/** For each part of the expired backups: its oldest expired copy, and the next retained copies, the first consistent one among them. */
export function successorsOf(
  expired: Manifest[],
  retained: Manifest[],
): Record<'replaced' | 'successors', SavedPart[]> {
  const candidates = copiesByContent(retained);
  const replaced: SavedPart[] = [];
  const successors: SavedPart[] = [];
  for (const [content, copies] of copiesByContent(expired)) {
    const all = candidates.get(content) ?? [];
    const newer = all.filter(({ at }) => copies.every((copy) => at > copy.at));
    // None is newer if the clock was set back.
    const next = newer.length > 0 ? newer : all;
    const consistent = next.filter(({ method, fallback }) => method !== 'live' && !fallback);
    replaced.push(...copies.slice(0, 1));
    successors.push(...new Set([...next.slice(0, 1), ...consistent.slice(0, 1)]));
  }
  return { replaced, successors };
}

/**
 * Verifies that expired backups aren't the last good copy of anything, by reading the copies that replace them. That costs about one
 * backup's new data: damage in the packs that both share has already spoiled the expired copy, and is left to the scheduled check.
 *
 * @throws BackupFailure
 */
export async function verifySuccessors(
  repository: Repository,
  { backups, snapshots }: Listing,
  expired: Manifest[],
): Promise<void> {
  const retained = backups.filter((each) => !expired.includes(each) && expired.some((old) => sameCluster(old, each)));
  const { replaced, successors } = successorsOf(expired, retained);
  const manifests = snapshots.main
    .filter(({ tags }) => tags.includes(manifestTag) && retained.some(({ id }) => tags.includes(backupTag(id))))
    .map(({ id }) => id);
  for (const inVolumes of [false, true]) {
    const idsOf = (parts: SavedPart[]) =>
      parts.filter(({ files = false }) => files === inVolumes).map(({ snapshot }) => snapshot);
    const wanted = [...idsOf(successors), ...(inVolumes ? [] : manifests)];
    const { access } = inVolumes ? repository.volumes : repository;
    if (wanted.length > 0)
      await verifySnapshots(access, wanted, { except: { snapshots: idsOf(replaced), sample: sampledPacks } });
  }
}
