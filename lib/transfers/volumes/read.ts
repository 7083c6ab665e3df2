import type { SavedPart } from '@/lib/recovery/manifest';
import type { SaveMethod } from '@/lib/runbook/transfer';
import { anyPodStarted, isActive, podsMountingClaims, uidOf } from './pods';
import { type Attempt, listPods, type Source, type VolumeLocation } from './source';
import type { Reuse } from './volume-hosts';

/** A pod started or stopped, so the volume must be located again. */
export class PodsChanged extends Error {}

/**
 * Returns the script that saves a folder. It locates the folder again afterwards, as an unmounted volume appears empty.
 */
export const saveCommand = ({ part }: Source, { folder }: VolumeLocation, method: SaveMethod, before = ''): string =>
  `folder=$(${folder})\n${before}\nsave_folder ${part} "$folder" ${method}\n${folder} > /dev/null`;

/**
 * Saves a folder while watching the claim's pods. An open file keeps the kubelet from unmounting a volume, so the read stops as soon as
 * the pod whose mount it uses is deleted. An `idle` read stops when a pod starts.
 *
 * @throws PodsChanged
 */
export async function read(
  attempt: Attempt,
  source: Source,
  place: VolumeLocation,
  method: SaveMethod,
  { parent, incremental }: Reuse = {},
): Promise<SavedPart> {
  const { hosts } = attempt;
  const changed = async () => {
    const { pod } = place;
    if (!pod && method !== 'idle') return false;
    const now = podsMountingClaims(await listPods(attempt), [source.claim]);
    if (!pod) return anyPodStarted(attempt.pods, now);
    return !now.some((each) => uidOf(each) === uidOf(pod) && isActive(each) && !each.metadata?.deletionTimestamp);
  };
  const stop = new AbortController();
  const watch = async () => {
    do await hosts.sleep(10, stop.signal);
    while (!(await changed().catch(() => false)));
    stop.abort();
  };
  await hosts.say(`${source.name}: reading on ${place.host}`);
  watch().catch(() => {});
  const work = async () => {
    const database = (await hosts.node(place.host, `folder=$(${place.folder})\ndatabase_in "$folder"`)).trim();
    const saved = await hosts.save(place.host, source.part, saveCommand(source, place, method), {
      parent,
      incremental: incremental && !database,
      signal: stop.signal,
    });
    return { ...saved, ...(database && { database }) };
  };
  const [result] = await Promise.allSettled([work()]);
  const interrupted = stop.signal.aborted;
  stop.abort();
  if (interrupted || ((method === 'idle' || result.status === 'rejected') && (await changed())))
    throw new PodsChanged(`${source.name}: a pod started or stopped during the read`);
  if (result.status === 'rejected') throw result.reason;
  return result.value;
}
