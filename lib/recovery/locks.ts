import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isFailure } from './failure';
import { recordsFolder } from './records-folder';
import { type Access, runRestic } from './restic';
import { namesIn } from './storage/storage';
import { withStorage } from './storage/with-storage';
import { locationOf } from './target';

/** A running restic replaces its lock file every 5 minutes. */
const staleAfterMs = 7 * 60_000;
const longestPauseMs = 20_000;

/** Repeats `work` while the repository is locked, for 7 minutes at most, and removes stale locks. */
export async function whenUnlocked<T>(access: Access, work: () => Promise<T>): Promise<T> {
  const { patient, signal, log } = access;
  const attempt = () =>
    work().then(
      (value) => ({ value }),
      (error: unknown) => (isFailure(error, 'backup-locked') ? null : Promise.reject(error)),
    );
  let done = await attempt();
  if (done) return done.value;
  await removeStaleLocks(access);
  if (!patient) return work();
  const locks = () => withStorage(access, (storage) => namesIn(storage, 'locks'));
  const since = Date.now();
  const first = await locks();
  if (first.length > 0) await log?.(`${locationOf(access.target)} is locked; waiting up to 7 minutes`);
  let tried = '';
  for (let pauseMs = 500; Date.now() - since < staleAfterMs; pauseMs = Math.min(2 * pauseMs, longestPauseMs)) {
    // An attempt may pause an application, so it is made only when the locks have changed.
    const now = (await locks()).sort().join();
    if (now === '' || now !== tried) done = await attempt();
    if (done) return done.value;
    tried = now;
    await sleep(pauseMs, null, { signal }).catch(() => signal?.throwIfAborted());
  }
  for (const name of (await locks()).filter((each) => first.includes(each))) {
    await log?.(`removing stale lock ${name.slice(0, 8)}, which was not refreshed for 7 minutes`);
    await withStorage(access, (storage) => storage.remove(`locks/${name}`));
  }
  return work();
}

/** Removes the locks of processes that are known to have ended. */
export async function removeStaleLocks(access: Access): Promise<void> {
  await new HostLocks(access).removeAbandoned();
  await runRestic(access, ['unlock']);
}

/** Identifies this process. The PID isn't enough, because a restarted container reuses it. */
const thisProcess = `${process.pid} ${performance.timeOrigin}`;

function isRunning(owner: string): boolean {
  const pid = Number.parseInt(owner, 10);
  if (!pid || pid === process.pid) return owner === thisProcess;
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/**
 * Records hosts' locks in the data folder. restic respects another machine's lock for 30 minutes, but a host's lock is stale as soon as its
 * transfer has ended, also if Slipway was killed or the target was unreachable then.
 */
export class HostLocks {
  readonly #folder: string;
  readonly #held = new Set<string>();

  constructor(private readonly access: Access) {
    this.#folder = recordsFolder('locks', access.target);
  }

  #record(name: string): string {
    return path.join(/* turbopackIgnore: true */ this.#folder, name);
  }

  has(name: string): boolean {
    return this.#held.has(name);
  }

  async add(name: string): Promise<void> {
    this.#held.add(name);
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
    await writeFile(this.#record(name), thisProcess);
  }

  async delete(name: string): Promise<void> {
    this.#held.delete(name);
    await rm(this.#record(name), { force: true });
  }

  async abandon(): Promise<void> {
    for (const name of this.#held) await writeFile(this.#record(name), 'ended');
  }

  async removeAbandoned(): Promise<void> {
    for (const name of await readdir(this.#folder).catch(() => [])) {
      const owner = await readFile(this.#record(name), 'utf8').catch(() => '');
      if (owner === '' || isRunning(owner)) continue;
      await withStorage(this.access, (storage) => storage.remove(`locks/${name}`));
      await this.delete(name);
    }
  }
}
