import { appendFile, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { recordsFolder } from '../records-folder';
import type { Access } from '../restic';
import { isResticName } from '../storage/storage';

/** A volume that never finishes must not prevent pruning forever. */
const keptMs = 14 * 86_400_000;
/** Contains the time of the first upload. No part's name starts with a dot. */
const since = '.since';

/**
 * Records in the data folder which parts have uploaded data that no backup contains yet. Each part's file lists the packs that restic may
 * not have indexed. Losing these records costs only a repeated upload.
 */
export class PendingUploads {
  readonly #folder: string;

  /** @param volumes access to the volumes repository */
  constructor(volumes: Access) {
    this.#folder = recordsFolder('uploads', volumes.target);
  }

  #file(name: string): string {
    return path.join(/* turbopackIgnore: true */ this.#folder, name);
  }

  #read(name: string): Promise<string> {
    return readFile(this.#file(name), 'utf8').catch(() => '');
  }

  async #parts(): Promise<string[]> {
    return (await readdir(this.#folder).catch(() => [])).filter((name) => name !== since);
  }

  async addPack(parts: string[], pack: string): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
    if (!(await this.#read(since))) await writeFile(this.#file(since), String(Date.now()));
    for (const part of parts) await appendFile(this.#file(part), `${pack}\n`);
  }

  async unindexedPacks(parts: string[]): Promise<string[]> {
    const lists = await Promise.all(parts.map((part) => this.#read(part)));
    return [...new Set(lists.join('\n').split('\n'))].filter(isResticName);
  }

  async markIndexed(parts: string[]): Promise<void> {
    for (const part of parts) if (await this.#read(part)) await writeFile(this.#file(part), '');
  }

  /** Call when a backup is committed, with the parts that it lacks. */
  async keepOnly(parts: string[]): Promise<void> {
    for (const part of await this.#parts()) if (!parts.includes(part)) await rm(this.#file(part), { force: true });
    if ((await this.#parts()).length === 0 && (await this.state()) !== 'expired') await this.clear();
  }

  /** `resumable`: pruning would delete data that the next backup can use. `expired`: pruning is overdue. */
  async state(): Promise<'none' | 'resumable' | 'expired'> {
    const first = await this.#read(since);
    if (!first) return 'none';
    return Math.abs(Date.now() - Number(first)) < keptMs ? 'resumable' : 'expired';
  }

  /** Call when the target is full. */
  async expire(): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
    await writeFile(this.#file(since), '0');
  }

  clear(): Promise<void> {
    return rm(this.#folder, { recursive: true, force: true });
  }
}
