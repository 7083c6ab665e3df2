import {
  type BackedUpCluster,
  canRestorePlatform,
  contentOf,
  isPartial,
  type Manifest,
  type SavedPart,
  sameCluster,
  weaknessOf,
} from './manifest';

const keyOf = ({ what, name }: { what: string; name: string }) => `${what} ${name}`;
const copiesIn = (backup: Manifest) =>
  Object.entries(backup.parts).map(([part, saved]) => ({ key: keyOf(contentOf(part, saved)), saved, backup }));

/** Any copy, one that wasn't read live, and one that also had no fallback. */
const qualities: ((saved: SavedPart) => boolean)[] = [
  () => true,
  ({ method }) => method !== 'live',
  ({ method, fallback }) => method !== 'live' && !fallback,
];

/**
 * The backups of a cluster that may be deleted. Besides the newest `keep`, these stay: the newest complete one, the newest from which the
 * platform can be restored, and the newest copy of each part that those `keep` lack. So a part that fails for months retains one backup.
 * The newest consistent copy also stays for such a part, for a volume that had a fallback, and for a database that was copied live.
 *
 * @param current its `id` counts as the newest backup, even if the clock was set back
 */
export function expiredBackups(
  backups: Manifest[],
  current: BackedUpCluster & { id: string },
  keep: number,
): Manifest[] {
  const own = backups
    .filter((each) => sameCluster(each, current))
    .sort((a, b) => Number(b.id === current.id) - Number(a.id === current.id) || b.at - a.at);
  const newest = own.slice(0, keep);
  const kept = new Set([...newest, own.find((each) => !isPartial(each)), own.find(canRestorePlatform)]);
  const lacking = new Set(newest.flatMap(({ missing }) => missing.map(keyOf)));
  const weak = newest.flatMap(copiesIn).filter(({ saved }) => weaknessOf(saved));
  const copies = Map.groupBy(own.flatMap(copiesIn), ({ key }) => key);
  for (const key of new Set([...lacking, ...weak.map((copy) => copy.key)]))
    for (const isGoodEnough of qualities) kept.add(copies.get(key)?.find(({ saved }) => isGoodEnough(saved))?.backup);
  // These parts have no copy at the target. Retain the backups that list them as lost, because the data may reappear,
  // for example if the volumes repository's folder is recovered.
  for (const key of lacking)
    if (!copies.has(key))
      kept.add(own.find(({ missing }) => missing.some((each) => each.why === 'lost' && keyOf(each) === key)));
  return own.filter((each) => !kept.has(each));
}
