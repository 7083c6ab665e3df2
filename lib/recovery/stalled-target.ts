import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { scriptFile } from '@/lib/text/script-file';
import { BackupFailure } from './failure';
import { resticFolder } from './program';
import type { Target } from './target';

/** Asks in another process, because a blocked call would occupy one of Node's few file system threads. */
async function requireFolder(folder: string, signal: AbortSignal): Promise<void> {
  const script = `${scriptFile('lib/recovery/volumes/stall.sh')}\nstall_folder=$1\nrequire_storage "$0" 2>&1 || true`;
  const { stdout } = await promisify(execFile)('bash', ['--norc', '-c', script, folder, resticFolder()], {
    signal,
  }).catch(() => {
    signal.throwIfAborted();
    // A check that couldn't run says nothing about the target.
    return { stdout: '' };
  });
  if (stdout) throw new BackupFailure('backup-unreachable', folder, stdout.trim());
}

/**
 * Runs `work`, and fails without waiting for it if the target is a mounted folder whose server stops responding.
 *
 * @param work its signal aborts in that case
 * @throws BackupFailure `backup-unreachable`
 */
export async function unlessTargetStalls(
  target: Target | null | undefined,
  cancel: AbortSignal,
  work: (stalled: AbortSignal) => Promise<void>,
): Promise<void> {
  const [stalled, finished] = [new AbortController(), new AbortController()];
  if (target?.kind !== 'folder') return work(stalled.signal);
  await requireFolder(target.path, cancel);
  const watch = async () => {
    const { signal } = finished;
    for (;;) {
      await sleep(10_000, null, { signal });
      await requireFolder(target.path, signal).catch((error) => {
        if (!signal.aborted) stalled.abort(error);
        throw error;
      });
    }
  };
  await Promise.race([watch(), work(stalled.signal)]).finally(() => {
    finished.abort();
    stalled.signal.throwIfAborted();
  });
}
