import { Semaphore } from './semaphore';

/**
 * Lets one upload at a time write a path on a host. Parallel steps may need the same file, such as a package that both depend on,
 * and an upload deletes the temporary files of that path, which it takes for leftovers. The step that waited finds the file in place.
 */
export class FileLocks {
  readonly #locks = new Map<string, Semaphore>();

  with<T>(signal: AbortSignal, host: string, paths: string[], work: () => Promise<T>): Promise<T> {
    // Everyone locks in the same order, so no two wait for each other.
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
