import { Semaphore } from '../worker/semaphore';

/**
 * Serializes uploads to the same path on a host. Parallel steps may need the same file, such as a shared package, and
 * each upload deletes that path's temporary files as leftovers. The waiting step then finds the file in place.
 */
export class FileLocks {
  readonly #locks = new Map<string, Semaphore>();

  with<T>(signal: AbortSignal, host: string, paths: string[], work: () => Promise<T>): Promise<T> {
    // A consistent lock order prevents deadlocks.
    const keys = [...new Set(paths)].sort().map((path) => `${host}\0${path}`);
    const from = (index: number): Promise<T> => {
      const key = keys[index];
      if (key === undefined) return work();
      const lock = this.#locks.get(key) ?? new Semaphore(1);
      this.#locks.set(key, lock);
      return lock.with(signal, 0, () => from(index + 1));
    };
    return from(0);
  }
}
