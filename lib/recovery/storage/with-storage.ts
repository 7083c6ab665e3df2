import { setTimeout as sleep } from 'node:timers/promises';
import { BackupFailure, isFailure, resticFailure } from '../failure';
import type { Access } from '../restic';
import { locationOf } from '../target';
import { folderStorage } from './folder';
import { s3Storage } from './s3';
import { sftpStorage } from './sftp';
import type { Storage } from './storage';

const outageMs = 60_000;

/** Opens the repository's files directly, without restic. */
export async function withStorage<T>(access: Access, use: (storage: Storage) => Promise<T>): Promise<T> {
  const location = locationOf(access.target);
  const closed = new AbortController();
  const signal = AbortSignal.any([closed.signal, ...(access.signal ? [access.signal] : [])]);
  const storage = open(access, signal);
  signal.addEventListener('abort', storage.close);
  const retried = async <R>(work: () => Promise<R>): Promise<R> => {
    let since: number | undefined;
    for (let pauseMs = 500; ; pauseMs *= 2) {
      signal.throwIfAborted();
      try {
        return await work();
      } catch (error) {
        signal.throwIfAborted();
        const failure = isFailure(error) ? error : resticFailure(location, null, (error as Error).message);
        since ??= Date.now();
        if (!access.patient || failure.code !== 'backup-unreachable' || Date.now() - since > outageMs) throw failure;
        await sleep(pauseMs, null, { signal }).catch(() => {});
      }
    }
  };
  const changing = (work: () => Promise<void>) =>
    access.readOnly ? Promise.reject(new BackupFailure('backup-read-only', location)) : retried(work);
  try {
    return await use({
      list: (folder) => retried(() => storage.list(folder)),
      size: (file) => retried(() => storage.size(file)),
      read: (file, range) => retried(() => storage.read(file, range)),
      write: (file, content) => changing(() => storage.write(file, content)),
      remove: (file) => changing(() => storage.remove(file)),
      close: () => closed.abort(),
    });
  } finally {
    closed.abort();
  }
}

function open({ target, secret, proxy }: Access, signal: AbortSignal): Storage {
  if (target.kind === 'folder') return folderStorage(target.path);
  if (target.kind === 'sftp' && secret) return sftpStorage(target, secret, signal);
  if (target.kind === 's3' && secret?.kind === 'password') return s3Storage(target, secret.password, signal, proxy);
  throw new BackupFailure('backup-credential', locationOf(target));
}
