/** Several ways to the same thing, such as the control planes of a cluster: the first that works is taken, beginning with the one that did last. */
export class Failover<Way> {
  readonly #ways: readonly Way[];
  #last = 0;

  constructor(ways: readonly Way[]) {
    this.#ways = ways;
  }

  /** The way that worked last; undefined where there is none at all. */
  get last(): Way | undefined {
    return this.#ways[this.#last];
  }

  /** The next use begins with this way. */
  prefer(way: Way): void {
    this.#last = Math.max(0, this.#ways.indexOf(way));
  }

  /**
   * @param next whether an error is a reason to try the next way; any other is thrown
   * @throws what the last way failed for
   */
  async use<T>(work: (way: Way) => Promise<T>, next: (error: unknown, way: Way) => boolean = () => true): Promise<T> {
    let failure: unknown = new Error('no endpoint is available');
    const first = this.#last;
    for (const way of [...this.#ways.slice(first), ...this.#ways.slice(0, first)]) {
      try {
        const done = await work(way);
        this.#last = this.#ways.indexOf(way);
        return done;
      } catch (error) {
        if (!next(error, way)) throw error;
        failure = error;
      }
    }
    throw failure;
  }
}
