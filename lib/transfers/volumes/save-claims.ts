import type { SavedPart } from '@/lib/recovery/manifest';
import { snapshotStorageOf } from '@/lib/runbook/backup-scope';
import type { Transfer } from '@/lib/runbook/transfer';
import { quote } from '@/lib/text/quote';
import { writeDump } from './dump';
import { type Results, saveInPlace, savePaused, saveSnapshots } from './methods';
import { PodsChanged } from './read';
import { type Attempt, listPods, readSource, type Source } from './source';
import { TemporaryResources } from './temporary';
import { query, VolumeFailure, type VolumeHosts, volumeFailure } from './volume-hosts';

export type ClaimsTransfer = Extract<Transfer, { kind: 'save-claims' }>;

const attempts = 3;

/**
 * Saves each claim with the best method that its storage, its settings and its pods allow at this moment.
 *
 * @throws VolumeFailure for those that couldn't be saved, after the others are recorded
 */
export async function saveClaims(hosts: VolumeHosts, transfer: ClaimsTransfer): Promise<void> {
  const { namespace, prefix } = transfer;
  // After a restart of Slipway or a move to another host, an earlier attempt's clone may occupy the space for this one.
  await hosts.cluster(`remove_temporary ${prefix}`, { seconds: 300 }).catch(volumeFailure);
  for (let number = 1; ; number++) {
    const temporary = new TemporaryResources(hosts, prefix);
    try {
      const [pods, nodes] = await Promise.all([listPods({ hosts, namespace }), query(hosts, 'ready_nodes')]);
      const readyNodes = nodes.trim().split('\n');
      return await saveAll(
        { hosts, temporary, namespace, prefix, pods, readyNodes, unsettled: number === attempts },
        transfer,
      );
    } catch (error) {
      if (!(error instanceof PodsChanged)) throw error;
      if (number === attempts) throw new VolumeFailure(`${error.message}, ${attempts} times in a row`);
      await hosts.say(`${error.message}; starting again`);
    } finally {
      await temporary.close();
    }
    await hosts.sleep(15);
  }
}

async function saveAll(attempt: Attempt, { claims, parts }: ClaimsTransfer): Promise<void> {
  const { hosts, namespace } = attempt;
  const failures: string[] = [];
  const sources: Source[] = [];
  for (const [index, claim] of claims.entries()) {
    try {
      const source = await readSource(attempt, claim, parts[index] ?? '');
      if (snapshotStorageOf(source.volume) === 'longhorn')
        await hosts.cluster(`refuse_faulted ${quote(source.volume.metadata?.name ?? '')}`);
      sources.push(source);
    } catch (error) {
      failures.push(`${namespace}/${claim}: ${volumeFailure(error).message}`);
    }
  }
  const dumps = await writeDumps(attempt, sources);
  for (const [save, set] of Map.groupBy(sources, (source) => methodOf(source, sources))) {
    for (const [source, result] of await save(attempt, set)) {
      if (result instanceof VolumeFailure) failures.push(`${source.name}: ${result.message}`);
      else await record(hosts, source, { ...result, ...dumps.get(source) });
    }
  }
  if (failures.length > 0) throw new VolumeFailure(failures.join('; '));
}

function methodOf(source: Source, all: Source[]): (attempt: Attempt, sources: Source[]) => Promise<Results> {
  const { settings, users, volume } = source;
  if (settings.method === 'live') return saveInPlace;
  // Save a pod's other claims in the same pause, unless that would pause additional pods.
  const paused = all.flatMap((each) => (each.settings.method === 'pause' ? each.users : []));
  if (users.length > 0 && users.every((pod) => paused.includes(pod))) return savePaused;
  return snapshotStorageOf(volume) ? saveSnapshots : saveInPlace;
}

/** Writes database dumps, and returns the manifest fields to update for each volume. Skips stopped databases. */
async function writeDumps(attempt: Attempt, sources: Source[]): Promise<Map<Source, Partial<SavedPart>>> {
  const dumps = new Map<Source, Partial<SavedPart>>();
  for (const source of sources.filter(({ settings, users }) => settings.method === 'dump' && users.length > 0)) {
    const failure = await writeDump(attempt, source).catch(volumeFailure);
    if (failure)
      await attempt.hosts.say(`warning: ${source.name}: saving the files without a dump. ${failure.message}`);
    dumps.set(source, failure ? { fallback: 'dump-failed' } : { method: 'dump', fallback: undefined });
  }
  return dumps;
}

async function record(hosts: VolumeHosts, source: Source, saved: SavedPart): Promise<void> {
  const component = (saved.database || saved.fallback) && (await componentName(hosts, source));
  await hosts.record(source.part, { ...saved, ...(component && { component }) });
  await hosts.say(`${source.name}: saved (${saved.method})`);
  if (saved.database && saved.method === 'live')
    await hosts.say(
      `warning: ${saved.database} in ${component || source.name} was copied while running and may not be restorable. Choose a pause or a dump on the Backups tab`,
    );
  if (saved.fallback === 'separate')
    await hosts.say(
      `warning: ${saved.database} in ${component || source.name} has several volumes whose snapshots may not match. Choose a pause on the Backups tab`,
    );
}

/**
 * Looks up the component's display name, which only the Rainbond console's database stores. Empty if the query fails.
 */
async function componentName(hosts: VolumeHosts, { labels, users }: Source): Promise<string> {
  const id = labels.service_id ?? users[0]?.metadata?.labels?.service_id ?? '';
  if (!/^\w+$/.test(id)) return '';
  // Select the name as hexadecimal, so that the client's character set doesn't affect it.
  const query = `SELECT 'row', HEX(CONVERT(service_cname USING utf8mb4)) FROM tenant_service WHERE service_id = '${id}'`;
  const found = await hosts.cluster(`console_sql ${quote(query)}`, { seconds: 30 }).catch(volumeFailure);
  return typeof found === 'string' ? Buffer.from(found.trim(), 'hex').toString() : '';
}
