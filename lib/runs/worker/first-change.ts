import type { Step } from '@/lib/runbook/runbook';
import type { AttemptSummary } from '../reducer';
import { isDone, isFinal } from './transition';

/**
 * Coordinates a step that `precedes` others, such as a safety snapshot. The step starts with the run, waits until
 * another step needs to make a change, and is skipped if none does. The steps that it precedes wait until it has
 * succeeded or failed.
 */
export class FirstChangeBarrier {
  readonly #step: Step | undefined;
  /** The preceded steps and their transitive dependencies. */
  readonly #leading = new Set<string>();
  readonly #found = Promise.withResolvers<boolean>();
  readonly #over = Promise.withResolvers<void>();

  constructor(steps: Step[]) {
    this.#step = steps.find(({ precedes }) => precedes);
    const needs = new Map(steps.map((step) => [step.id, step.needs]));
    const add = (id: string) => {
      if (this.#leading.has(id)) return;
      this.#leading.add(id);
      needs.get(id)?.forEach(add);
    };
    this.#step?.precedes?.forEach(add);
  }

  /** Called by the `precedes` step. Resolves to whether any other step will make a change. */
  awaited(signal: AbortSignal): Promise<boolean> {
    return unlessAborted(this.#found.promise, signal);
  }

  /** Called by a step that needs to make a change. Resolves when it may proceed. */
  async begin(stepId: string, signal: AbortSignal): Promise<void> {
    if (this.#leading.has(stepId)) this.#found.resolve(true);
    if (this.#step?.precedes?.includes(stepId)) await unlessAborted(this.#over.promise, signal);
  }

  /**
   * @returns the preceding step's ID if it should be deferred to a retry: it is the only active step, and others failed
   * before finding a change.
   */
  look(attempts: AttemptSummary[], active: string[]): string | null {
    const id = this.#step?.id;
    const current = new Map(attempts.map(({ stepId, state }) => [stepId, state]));
    const own = id && current.get(id);
    if (!id || !own) return null;
    if (isFinal(own)) this.#over.resolve();
    if (active.length !== 1 || active[0] !== id) return null;
    current.delete(id);
    if (![...current.values()].every(isDone)) return id;
    this.#found.resolve(false);
    return null;
  }
}

function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const leave = () => reject(signal.reason);
    if (signal.aborted) return leave();
    signal.addEventListener('abort', leave, { once: true });
    void promise.then((value) => {
      signal.removeEventListener('abort', leave);
      resolve(value);
    });
  });
}
