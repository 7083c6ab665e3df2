import { readdir } from 'node:fs/promises';
import { PassThrough, type Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import type { Plan } from '@/lib/plan/schema';
import { proxyFor } from '@/lib/s3/route';
import { credentialSecret } from '@/lib/store/credentials';
import { resolveSourceCredentials } from '@/lib/store/open-sources';
import { BackupFailure, isFailure } from './failure';
import { removeStaleLocks, whenUnlocked } from './locks';
import type { SavedPart } from './manifest';
import { resticProgram } from './program';
import { type Access, runRestic, withRestic } from './restic';
import { trustedCas } from './storage/s3';
import { withStorage } from './storage/with-storage';
import { locationOf, type Target } from './target';
import { volumesAccess } from './volumes/access';

const snapshotSchema = z.object({ id: z.string(), time: z.string(), tags: z.array(z.string()).default([]) });
export type ResticSnapshot = z.output<typeof snapshotSchema>;
const summarySchema = z.object({ snapshot_id: z.string(), total_bytes_processed: z.number() });

/** A restic repository. Each snapshot in the main repository contains one file. Methods throw BackupFailure. */
export class Repository {
  readonly location: string;

  constructor(readonly access: Access) {
    this.location = locationOf(access.target);
  }

  /** @param source the plan's proxy, and where restic comes from if Slipway doesn't have it yet */
  static async open(
    target: Target,
    key: string,
    source: Pick<Plan, 'artifacts'>,
    options: Pick<Access, 'patient' | 'signal' | 'readOnly' | 'log'>,
  ): Promise<Repository> {
    const secret = await secretOf(target);
    const proxy =
      target.kind === 's3' ? await proxyFor(target, await resolveSourceCredentials(source), trustedCas(target)) : '';
    return new Repository({
      program: await resticProgram(source, options.signal),
      target,
      key,
      secret,
      proxy,
      ...options,
    });
  }

  /** The repository that hosts back up folders to. It is treated as empty until the first folder backup creates it. */
  get volumes(): Repository {
    return new Repository(volumesAccess(this.access));
  }

  /** Returns null if the repository is optional and missing. */
  #ifPresent<T>(work: Promise<T>): Promise<T | null> {
    return work.catch((error: unknown) =>
      this.access.optional && isFailure(error, 'backup-no-repository') ? null : Promise.reject(error),
    );
  }

  #run(...command: string[]): Promise<string | null> {
    return this.#ifPresent(whenUnlocked(this.access, () => runRestic(this.access, command)));
  }

  /** Call only when a user sets the target, so that backups never fill the mount point of an unmounted share. */
  async createIfMissing(): Promise<void> {
    const { target } = this.access;
    try {
      await this.#run('cat', 'config', '--no-lock');
    } catch (error) {
      if (!isFailure(error, 'backup-no-repository')) throw error;
      const there = target.kind === 'folder' ? await readdir(target.path).catch(() => []) : [];
      if (there.some((name) => name !== 'lost+found')) throw new BackupFailure('backup-not-empty', this.location);
      await this.#run('init');
    }
  }

  /** @param produce writes the file, and is called again if the repository was locked. `write` applies backpressure. */
  async save(
    part: string,
    tags: string[],
    produce: (write: (chunk: Buffer) => Promise<void>) => Promise<void>,
  ): Promise<SavedPart> {
    // `--force` uses no parent snapshot, whose damage would fail this backup too.
    const named = ['--force', '--stdin', '--stdin-filename', part, '--host', 'slipway', '--tag', tags.join(',')];
    const backUp = () =>
      withRestic(this.access, ['backup', '--json', '--quiet', ...named], async (pipes) => {
        const summary = text(pipes.stdout);
        summary.catch(() => {});
        await produce(
          (chunk) =>
            new Promise((resolve, reject) => {
              if (pipes.stdin.write(chunk, (error) => (error ? reject(error) : resolve()))) resolve();
            }),
        );
        pipes.stdin.end();
        return summary;
      });
    const printed = await whenUnlocked(this.access, backUp);
    const summary = summarySchema.parse(JSON.parse(printed.trim().split('\n').at(-1) ?? ''));
    return { snapshot: summary.snapshot_id, bytes: summary.total_bytes_processed };
  }

  saveJson(part: string, tags: string[], value: unknown): Promise<SavedPart> {
    return this.save(part, tags, (write) => write(Buffer.from(JSON.stringify(value))));
  }

  /** If the data is damaged, the stream ends early and this throws, regardless of the result of `use`. */
  read<T>(snapshot: string, part: string, use: (content: Readable) => Promise<T>): Promise<T> {
    return withRestic(this.access, ['dump', '--no-lock', snapshot, `/${part}`], async ({ stdin, stdout }) => {
      stdin.end();
      // Node.js drops the output of a process that ends before anything reads it.
      const used = await use(stdout.pipe(new PassThrough()));
      stdout.unpipe().resume();
      return used;
    });
  }

  async readJson(snapshot: string, part: string): Promise<unknown> {
    return JSON.parse(await this.read(snapshot, part, text));
  }

  /** Newest first. */
  async snapshots(): Promise<ResticSnapshot[]> {
    const all = z
      .array(snapshotSchema)
      .parse(JSON.parse((await this.#run('snapshots', '--json', '--no-lock')) ?? '[]') ?? []);
    return all.sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
  }

  async forget(snapshots: ResticSnapshot[]): Promise<void> {
    if (snapshots.length === 0) return;
    try {
      await this.#run('forget', '--quiet', ...snapshots.map(({ id }) => id));
    } catch (error) {
      if (!isFailure(error, 'backup-full')) throw error;
      // There is no space even for restic's lock.
      await withStorage(this.access, async (storage) => {
        for (const { id } of snapshots) await storage.remove(`snapshots/${id}`);
      });
    }
  }

  /** Removes locks of processes that died, and no others. */
  async unlock(): Promise<void> {
    await this.#ifPresent(removeStaleLocks(this.access));
  }

  async prune(): Promise<void> {
    await this.#run('prune', '--quiet').catch((error: unknown) =>
      // Repacking needs free space; deleting wholly unused packs doesn't.
      isFailure(error, 'backup-full') ? this.#run('prune', '--quiet', '--max-repack-size', '0') : Promise.reject(error),
    );
  }

  /**
   * Downloads and verifies every byte, or a subset such as `1/7`. A subset is checked without a lock, so a backup that runs meanwhile
   * can look like damage.
   */
  async check(subset?: string): Promise<void> {
    const lock = subset || this.access.readOnly ? ['--no-lock'] : [];
    await this.#run('check', '--quiet', ...lock, subset ? `--read-data-subset=${subset}` : '--read-data');
  }
}

async function secretOf(target: Target): Promise<Access['secret']> {
  if (target.kind === 'folder') return null;
  const secret = (await credentialSecret(target.credential))?.secret;
  if (secret?.kind === 'password' || (secret?.kind === 'private-key' && target.kind === 'sftp')) return secret;
  throw new BackupFailure('backup-credential', locationOf(target));
}
