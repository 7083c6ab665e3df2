/** Resolves when the client acknowledges the message; rejects if it no longer can. */
export type Send<Message> = (message: Message) => Promise<unknown>;

/** Data that clients subscribe to: a run, a preflight or a cluster. */
export type Source<State, Message> = {
  /** Minimum interval between messages to a client. */
  everyMs: number;
  /** Returns the current state, or undefined if it isn't known. */
  read: () => State | undefined | Promise<State | undefined>;
  /** The message that updates a client from `shown` (initially undefined) to `now`; null if nothing changed. */
  messageFor: (shown: State | undefined, now: State) => Message | null;
  /** Polling interval if no notification arrives; null disables polling. */
  lookAgainMs?: (now: State) => number | null;
  /** Called for the first subscriber. The source calls `changed` on every update. */
  begin?: (changed: () => void) => void;
  /** Called after the last subscriber leaves. Resolves once the source has stopped. */
  end?: () => Promise<void>;
  /** How long to stay open without subscribers, so the source survives a page reload. */
  lingerMs?: number;
};

type Page<State> = {
  shown: State | undefined;
  /** The last message is not acknowledged yet. */
  busy: boolean;
  /** An update arrived while the client was busy. */
  late: boolean;
};

/**
 * Broadcasts one source to its subscribers. Reads once per change and sends each client only what it is missing. A slow
 * client doesn't delay others.
 */
export class LiveFeed<State, Message> {
  readonly #source: Source<State, Message>;
  readonly #ended: () => void;
  readonly #pages = new Map<Send<Message>, Page<State>>();
  #state: 'new' | 'open' | 'closed' = 'new';
  #lastRead = 0;
  #dirty = false;
  /** True while a read is scheduled or in progress. */
  #reading = false;
  #look: NodeJS.Timeout | undefined;
  #linger: NodeJS.Timeout | undefined;

  /** @param ended called when the feed closes; later subscribers need a new feed. */
  constructor(source: Source<State, Message>, ended: () => void) {
    this.#source = source;
    this.#ended = ended;
  }

  add(send: Send<Message>): void {
    clearTimeout(this.#linger);
    this.#pages.set(send, { shown: undefined, busy: false, late: false });
    if (this.#state === 'new') this.#source.begin?.(() => this.changed());
    this.#state = 'open';
    this.changed();
  }

  remove(send: Send<Message>): void {
    if (!this.#pages.delete(send) || this.#pages.size > 0 || this.#state === 'closed') return;
    const { lingerMs = 0 } = this.#source;
    if (lingerMs === 0) void this.close();
    else this.#linger = setTimeout(() => void this.close(), lingerMs);
  }

  async close(): Promise<void> {
    this.#state = 'closed';
    clearTimeout(this.#look);
    clearTimeout(this.#linger);
    this.#ended();
    await this.#source.end?.();
  }

  changed(): void {
    this.#dirty = true;
    if (this.#reading || this.#state === 'closed') return;
    this.#reading = true;
    setTimeout(() => void this.#show(), Math.max(0, this.#source.everyMs - Math.abs(Date.now() - this.#lastRead)));
  }

  async #show(): Promise<void> {
    this.#dirty = false;
    this.#lastRead = Date.now();
    clearTimeout(this.#look);
    let failed = false;
    try {
      const now = this.#pages.size === 0 ? undefined : await this.#source.read();
      if (now !== undefined) {
        for (const [send, page] of this.#pages) this.#give(send, page, now);
        const again = this.#source.lookAgainMs?.(now) ?? null;
        if (again !== null && this.#state === 'open') this.#look = setTimeout(() => this.changed(), again).unref();
      }
    } catch {
      // The database is unavailable. Retry so that the update isn't lost.
      failed = this.#pages.size > 0;
    }
    this.#reading = false;
    if (this.#dirty || failed) this.changed();
  }

  #give(send: Send<Message>, page: Page<State>, now: State): void {
    if (page.busy) {
      page.late = true;
      return;
    }
    const message = this.#source.messageFor(page.shown, now);
    if (message === null) return;
    page.busy = true;
    page.shown = now;
    send(message).then(
      () => {
        page.busy = false;
        if (page.late && this.#pages.get(send) === page) this.changed();
        page.late = false;
      },
      () => this.remove(send),
    );
  }
}
