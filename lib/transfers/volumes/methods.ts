import type { V1Pod } from '@kubernetes/client-node';
import { isPauseFailure, type SavedPart } from '@/lib/recovery/manifest';
import { snapshotStorageOf } from '@/lib/runbook/backup-scope';
import { cephfsSnapshot } from './cephfs';
import { longhornSnapshot } from './longhorn';
import { whilePaused } from './pause';
import { nodeOf } from './pods';
import { read, saveCommand } from './read';
import { type Attempt, locateVolume, type Source } from './source';
import { allFinished, type Fallback, VolumeFailure, volumeFailure } from './volume-hosts';

export type Results = Map<Source, SavedPart | VolumeFailure>;

async function fallBack(
  { hosts }: Attempt,
  sources: Source[],
  failure: VolumeFailure,
  usual: Fallback,
): Promise<Fallback> {
  const names = sources.map(({ name }) => name).join(', ');
  await hosts.say(`warning: ${names}: falling back to a live copy. ${failure.message}`);
  return failure.fallback ?? usual;
}

export async function saveInPlace(attempt: Attempt, sources: Source[], fallback?: Fallback): Promise<Results> {
  const results: Results = new Map();
  for (const source of sources) {
    const idle = source.users.length === 0 && !attempt.unsettled;
    const save = async () => {
      const incremental = !idle && source.settings.method !== 'dump';
      const place = await locateVolume(attempt, source);
      const saved = await read(attempt, source, place, idle ? 'idle' : 'live', { incremental });
      return idle || !fallback ? saved : { ...saved, fallback };
    };
    results.set(source, await save().catch(volumeFailure));
  }
  return results;
}

/** A `catch` handler that sets the reason of a VolumeFailure that has none. */
const failAs = (usual: Fallback) => (error: unknown) => {
  const { message, fallback = usual } = volumeFailure(error);
  throw new VolumeFailure(message, fallback);
};

/** @throws VolumeFailure if any snapshot can't be taken or opened */
async function readSnapshots(attempt: Attempt, sources: Source[], { paused = false } = {}): Promise<Results> {
  const snapshots = await allFinished(
    sources.map(async (source) => {
      const prepare = snapshotStorageOf(source.volume) === 'longhorn' ? longhornSnapshot : cephfsSnapshot;
      return { source, ...(await prepare(attempt, source)) };
    }),
  );
  const take = () => allFinished(snapshots.map((each) => each.take()));
  if (paused)
    await whilePaused(attempt, sources, () => take().catch(failAs('snapshot-failed'))).catch(failAs('pause-failed'));
  else await take();
  const results: Results = new Map();
  // One clone at a time needs the least space.
  for (const { source, name, open } of snapshots) {
    try {
      results.set(source, await read(attempt, source, await open(), 'snapshot').catch(volumeFailure));
    } finally {
      await attempt.temporary.remove(name);
    }
  }
  return results;
}

async function snapshotsOrLive(attempt: Attempt, sources: Source[]): Promise<Results> {
  const all = await readSnapshots(attempt, sources).catch(volumeFailure);
  if (!(all instanceof VolumeFailure)) return all;
  if (sources.length === 1)
    return saveInPlace(attempt, sources, await fallBack(attempt, sources, all, 'snapshot-failed'));
  // If one claim is too large to clone, the other claims must still use their snapshots.
  await attempt.hosts.say(`warning: saving the claims one by one. ${all.message}`);
  const results = [];
  for (const source of sources) results.push(...(await snapshotsOrLive(attempt, [source])));
  return new Map(results);
}

/**
 * Backs up claims from snapshots without pausing pods, because even a short freeze can fail requests or cause a
 * failover. A pod's snapshots are therefore not simultaneous, so a database claim is flagged: its log may be on another
 * claim.
 */
export async function saveSnapshots(attempt: Attempt, sources: Source[]): Promise<Results> {
  const results = await snapshotsOrLive(attempt, sources);
  if (sources.filter(({ users }) => users.length > 0).length < 2) return results;
  for (const [source, saved] of results)
    if (!(saved instanceof VolumeFailure) && saved.database) results.set(source, { fallback: 'separate', ...saved });
  return results;
}

/** Backs up claims with their pods paused. If all support snapshots, the pause lasts only while those are taken. */
export async function savePaused(attempt: Attempt, sources: Source[]): Promise<Results> {
  if (sources.every(({ volume }) => snapshotStorageOf(volume))) {
    const results = await readSnapshots(attempt, sources, { paused: true })
      .catch((error) => snapshotWithoutPause(attempt, sources, volumeFailure(error)))
      .catch(volumeFailure);
    if (!(results instanceof VolumeFailure)) return results;
    await attempt.hosts.say(`warning: copying the files instead of snapshots. ${results.message}`);
  }
  return copyPaused(attempt, sources);
}

/** After a failed pause, a single volume's snapshot is still from one point in time. Rethrows any other failure. */
async function snapshotWithoutPause(attempt: Attempt, sources: Source[], failure: VolumeFailure): Promise<Results> {
  const { fallback, message } = failure;
  if (sources.length > 1 || !isPauseFailure(fallback)) throw failure;
  await attempt.hosts.say(`warning: taking the snapshot without a pause. ${message}`);
  const results = await readSnapshots(attempt, sources);
  for (const [source, saved] of results)
    if (!(saved instanceof VolumeFailure)) results.set(source, { ...saved, fallback });
  return results;
}

/** The pause reads whatever changed during the pass before it, so a longer pass is followed by a short one. */
const longPassMs = 30_000;

/** Reads all files while the pods run. Only those that changed after `since` can differ from the result. */
async function firstPass(attempt: Attempt, source: Source) {
  const place = await locateVolume(attempt, source);
  const pass = async (before = '', parent?: string) => {
    const command = `folder=$(${place.folder})\n${before}\nbefore_first_pass "$folder"`;
    const since = Number(await attempt.hosts.node(place.host, command, { seconds: 900 }));
    return { source, place, since, first: await read(attempt, source, place, 'live', { parent }) };
  };
  const started = Date.now();
  const full = await pass();
  if (Date.now() - started < longPassMs) return full;
  // The wait exceeds the margin of before_first_pass, so that these marks don't count as changes again.
  const caughtUp = await pass(`before_second_pass "$folder" ${full.since}\nsleep 7`, full.first.snapshot).catch(
    volumeFailure,
  );
  return caughtUp instanceof VolumeFailure ? full : caughtUp;
}

/**
 * Copies in two passes: first live, then only the changes while the pods are paused. If the second pass fails, the live
 * copy is used.
 */
async function copyPaused(attempt: Attempt, sources: Source[]): Promise<Results> {
  const { hosts } = attempt;
  const results: Results = new Map();
  type Pass = Awaited<ReturnType<typeof firstPass>>;
  const secondPass = async ({ source, place, since, first }: Pass, pods: V1Pod[], signal: AbortSignal) => {
    const shared = [...source.users, ...pods].some((pod) => nodeOf(pod) !== place.host);
    const before = `${shared ? 'refresh_attributes "$folder"\n' : ''}before_second_pass "$folder" ${since}`;
    const command = saveCommand(source, place, 'paused', before);
    results.set(source, {
      ...first,
      ...(await hosts.save(place.host, source.part, command, { parent: first.snapshot, signal })),
    });
  };

  const passes: Pass[] = [];
  for (const source of sources) {
    const pass = await firstPass(attempt, source).catch(volumeFailure);
    if (pass instanceof VolumeFailure) results.set(source, pass);
    else passes.push(pass);
  }
  if (passes.length === 0) return results;
  const readable = passes.map(({ source }) => source);
  try {
    if (!readable.some(({ settings }) => settings.method === 'pause'))
      throw new VolumeFailure('The claim that is set to pause could not be read');
    await whilePaused(attempt, readable, (overrun, pods) =>
      allFinished(passes.map((each) => secondPass(each, pods, overrun))),
    );
  } catch (error) {
    const fallback = await fallBack(attempt, readable, volumeFailure(error), 'pause-failed');
    for (const { source, first } of passes) results.set(source, { ...first, fallback });
  }
  return results;
}
