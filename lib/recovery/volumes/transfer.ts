import { once } from 'node:events';
import type { Plan } from '@/lib/plan/schema';
import { BackupFailure, isFailure } from '../failure';
import { HostLocks, whenUnlocked } from '../locks';
import { type SavedPart, savedPartSchema } from '../manifest';
import type { Access } from '../restic';
import { withStorage } from '../storage/with-storage';
import { locationOf } from '../target';
import { verifySnapshots } from '../verify-snapshots';
import { createVolumesRepository, findHostKey, hostPassword, volumesAccess } from './access';
import { installResticOnHost } from './deliver';
import { Endpoint } from './endpoint';
import type { HostShellResult } from './host';
import { PendingUploads } from './pending-uploads';
import { resumableStorage } from './resumable-storage';
import { runSession, type Session } from './session';

export type FolderTransfer = Pick<Session, 'shell' | 'onBytes'> & {
  /** Access to the main repository. */
  access: Access;
  /** Where restic comes from if the host doesn't have it yet. */
  source: Pick<Plan, 'artifacts'>;
  /** A bash script that calls the functions in functions.sh. */
  script: string;
};
/**
 * `parts` maps each part to its previous snapshot ID. The IDs come from a manifest, because hosts can forge snapshot
 * tags and times.
 */
type Save = { parts: Record<string, string | undefined>; tags: string[] };
type SaveEnd = HostShellResult & { saved: Record<string, SavedPart> };

const cleanupMs = 15_000;
class Stalled extends Error {}

/** Runs a script that saves folders. `saved` has every part if the script succeeds, and otherwise none. @throws BackupFailure */
export async function saveOnHost(transfer: FolderTransfer, save: Save): Promise<SaveEnd> {
  const { access } = transfer;
  if (access.readOnly) throw new BackupFailure('backup-read-only', locationOf(access.target));
  return whenUnlocked(volumesAccess(access), () =>
    stoppable(access, (volumes, stop) => saveOnce(transfer, save, volumes, stop)),
  );
}

function saveOnce(transfer: FolderTransfer, { parts, tags }: Save, volumes: Access, stop: AbortController) {
  const { access, shell, source, script } = transfer;
  const location = locationOf(volumes.target);
  return withStorage(volumes, async (storage): Promise<SaveEnd> => {
    const [keyFile, program] = await Promise.all([
      createVolumesRepository(access, storage),
      installResticOnHost(shell, source, stop.signal),
    ]);
    if (!keyFile) throw new BackupFailure('backup-no-repository', location);
    const parents = [];
    for (const [part, parent] of Object.entries(parts))
      parents.push(`${part}=${parent && (await storage.size(`snapshots/${parent}`)) ? parent : ''}`);
    const locks = new HostLocks(volumes);
    const endpoint = new Endpoint({
      storage: resumableStorage(volumes, storage, Object.keys(parts)),
      keyFile,
      locks,
      onFailure: (error) => stop.abort(error),
    });
    const reported: SaveEnd['saved'] = {};
    let saved: SaveEnd['saved'] = {};
    let locked = false;
    const onMessage = ([word, ...rest]: string[]) => {
      const [part = '', method, snapshot = '', bytes, root] = rest;
      locked ||= word === 'locked';
      // The blocked script may never exit.
      if (word === 'stalled') stop.abort(new Stalled(rest.join(' ')));
      if (word !== 'saved' || !Object.hasOwn(parts, part)) return;
      const { data } = savedPartSchema.safeParse({ snapshot, bytes: Number(bytes), files: true, method, root });
      if (data && endpoint.snapshots.has(snapshot)) reported[part] = data;
      else delete reported[part];
    };
    try {
      const values = { program, script, tags: tags.join(','), parents: parents.join(' '), snapshot: '', root: '' };
      const end = await runSession({
        ...transfer,
        values,
        password: hostPassword(access.key),
        endpoint,
        stop,
        onMessage,
      });
      if (end.exitCode !== 0 && locked) throw new BackupFailure('backup-locked', location);
      if (end.exitCode !== 0) return { ...end, saved };
      const missing = Object.keys(parts).filter((part) => !reported[part]);
      if (missing.length > 0) throw new BackupFailure('backup-incomplete', location, missing.join(', '));
      await new PendingUploads(volumes).markIndexed(Object.keys(parts));
      saved = reported;
      return { ...end, saved };
    } catch (error) {
      if (!(error instanceof Stalled)) throw error;
      return { exitCode: 1, stderr: error.message, saved };
    } finally {
      await cleanUp(volumes, endpoint, locks, Object.values(saved));
    }
  });
}

/**
 * Removes the host's locks and unused snapshots, even after a cancel. If the target is unreachable, the next backup
 * removes them.
 */
async function cleanUp(volumes: Access, endpoint: Endpoint, locks: HostLocks, kept: SavedPart[]): Promise<void> {
  const access = { ...volumes, patient: false, signal: AbortSignal.timeout(cleanupMs) };
  const remove = async () => {
    await endpoint.idle();
    await locks.abandon();
    await new HostLocks(access).removeAbandoned();
    await withStorage(access, async (storage) => {
      for (const id of endpoint.snapshots)
        if (!kept.some(({ snapshot }) => snapshot === id)) await storage.remove(`snapshots/${id}`);
    });
  };
  // A hung NFS mount ignores the signal.
  await Promise.race([remove().catch(() => {}), once(access.signal, 'abort')]);
}

/** Narrower than the patterns in failure.ts: here a full disk or missing file concerns the host, not the target. */
const damage =
  /^.*(ciphertext verification failed|invalid data returned|not found in (repository|index)|> does not exist|out of bounds read).*$/m;

/** Runs a script that loads or checks a saved folder. Nothing is written to the target. @throws BackupFailure */
export function loadOnHost(
  transfer: FolderTransfer,
  { snapshot, root = '' }: Pick<SavedPart, 'snapshot' | 'root'>,
): Promise<HostShellResult> {
  const { access, shell, source, script } = transfer;
  return stoppable({ ...access, readOnly: true }, (volumes, stop) =>
    withStorage(volumes, async (storage) => {
      const location = locationOf(volumes.target);
      // Check that the snapshot exists before the script empties a volume.
      const keyFile = await findHostKey(storage);
      if (!keyFile) throw new BackupFailure('backup-no-repository', location);
      if (!(await storage.size(`snapshots/${snapshot}`)))
        throw new BackupFailure('backup-damaged', location, `snapshot ${snapshot.slice(0, 8)} is missing`);
      const program = await installResticOnHost(shell, source, stop.signal);
      let verified: Promise<void> | undefined;
      const onMessage: Session['onMessage'] = ([word], reply) => {
        if (word !== 'verify') return;
        verified ??= verifySnapshots(volumes, [snapshot], { onBytes: transfer.onBytes });
        verified.then(
          () => reply('intact'),
          (error: unknown) =>
            isFailure(error, 'backup-damaged', 'backup-failed') ? reply('unsure') : stop.abort(error),
        );
      };
      const end = await runSession({
        ...{ ...transfer, password: hostPassword(access.key), stop, onMessage },
        values: { program, script, snapshot, root, tags: '', parents: '' },
        endpoint: new Endpoint({ storage, keyFile, locks: null, onFailure: (error) => stop.abort(error) }),
      });
      const [sign] = damage.exec(end.stderr) ?? [];
      if (end.exitCode !== 0 && sign) throw new BackupFailure('backup-damaged', location, sign.slice(0, 300));
      return end;
    }),
  );
}

/** Shares one abort signal, so that a cancel, the host script's exit or a target failure stops the whole transfer. */
async function stoppable<T>(main: Access, work: (volumes: Access, stop: AbortController) => Promise<T>): Promise<T> {
  const stop = new AbortController();
  const cancel = () => stop.abort(main.signal?.reason);
  main.signal?.throwIfAborted();
  main.signal?.addEventListener('abort', cancel);
  try {
    return await work({ ...volumesAccess(main), signal: stop.signal }, stop);
  } finally {
    main.signal?.removeEventListener('abort', cancel);
    stop.abort();
  }
}
