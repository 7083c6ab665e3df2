/** The last acknowledged ID when an operation began, and when it had ended. */
export type Span = { began: number; ended: number };

/** Tracks which writes a store must contain, across restores. One client writes ascending IDs, one at a time. */
export class Ledger {
  readonly #writes = new Map<number, 'required' | 'optional' | 'discarded'>();
  #last = 0;

  /** @param stored what the store contains already, which must survive too */
  constructor(stored: number[] = []) {
    for (const id of stored) this.acknowledge(id);
  }

  get last(): number {
    return this.#last;
  }

  acknowledge(id: number): void {
    this.#writes.set(id, 'required');
    this.#last = Math.max(this.#last, id);
  }

  /** Writes between the backup and the restore must be gone. Those during either operation may be. */
  restore(backup: Span, restore: Span): void {
    for (const [id, state] of this.#writes) {
      if (id <= backup.began || id > restore.ended || state === 'discarded') continue;
      // The write after `backup.ended` may have been stored before it was acknowledged.
      this.#writes.set(id, id > backup.ended + 1 && id <= restore.began ? 'discarded' : 'optional');
    }
  }

  /**
   * Compares the store with the ledger. An optional write that is found becomes required.
   * @param upTo the value of `last` before the store was read
   */
  reconcile(stored: number[], upTo: number): { lost: number[]; notRolledBack: number[] } {
    const found = new Set(stored);
    const lost: number[] = [];
    const notRolledBack: number[] = [];
    for (const [id, state] of this.#writes) {
      if (id > upTo) continue;
      if (state === 'optional') this.#writes.set(id, found.has(id) ? 'required' : 'discarded');
      if (state === 'required' && !found.has(id)) lost.push(id);
      if (state === 'discarded' && found.has(id)) notRolledBack.push(id);
    }
    return { lost, notRolledBack };
  }
}
