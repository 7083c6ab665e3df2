import { type ConnectOptions, connect } from './connect';
import type { HostConnection } from './connection';
import { asHostError, HostError } from './error';
import { pause, unlessAborted } from './pause';
import type { HostTarget } from './target';

/**
 * State transitions of a pooled connection:
 * - idle or lost → connecting: on use
 * - connecting → connected → lost
 * - connecting → waiting → connecting: automatic retry after a transient error
 * - connecting → idle: permanent error, cancellation or timeout
 */
export type PoolEvent =
  | { host: string; state: 'connected' }
  | { host: string; state: 'lost'; error: HostError }
  | { host: string; state: 'waiting'; error: HostError; tries: number; nextInMs: number };

export type PoolUseOptions = {
  signal?: AbortSignal;
  /** Time limit for connection retries in milliseconds, after which the last error is thrown. Unlimited by default. */
  connectWithinMs?: number;
  /** Restart `work` if the connection is lost. Use only for idempotent work. */
  again?: boolean;
};

export type PoolOptions = {
  /** Called for every new connection, so that credential changes take effect. */
  targetOf: (host: string) => Promise<HostTarget>;
  onEvent?: (event: PoolEvent) => void;
  connect?: (target: HostTarget, options: ConnectOptions) => Promise<HostConnection>;
  /** Initial and maximum retry backoff in milliseconds. Defaults: 500 and 5000. */
  pauseMs?: { first: number; longest: number };
};

/** One shared connection per host, opened on first use and reopened after a disconnect. */
export class HostPool {
  readonly #options: PoolOptions;
  /** Open and pending connections, by host. */
  readonly #connections = new Map<string, Promise<HostConnection>>();
  readonly #closing = new AbortController();

  constructor(options: PoolOptions) {
    this.#options = options;
  }

  /** Runs `work` on the host's connection, connecting with retries if necessary. */
  async use<T>(
    host: string,
    work: (connection: HostConnection) => Promise<T>,
    options: PoolUseOptions = {},
  ): Promise<T> {
    const signal = options.signal ? AbortSignal.any([options.signal, this.#closing.signal]) : this.#closing.signal;
    const until =
      options.connectWithinMs === undefined ? Number.POSITIVE_INFINITY : performance.now() + options.connectWithinMs;
    for (;;) {
      const connection = await this.#connected(host, signal, until);
      try {
        return await work(connection);
      } catch (error) {
        const lost = error instanceof HostError && error.code === 'connection-lost';
        if (!lost || !options.again || signal.aborted) throw error;
        // A channel can fail before the connection is known to be dead, so discard the connection.
        connection.drop(error);
      }
    }
  }

  /** Closes all connections and cancels `use` calls that are waiting to connect. */
  async close(): Promise<void> {
    this.#closing.abort();
    const open = await Promise.allSettled(this.#connections.values());
    for (const one of open) if (one.status === 'fulfilled') one.value.close();
    this.#connections.clear();
  }

  async #connected(host: string, signal: AbortSignal, until: number): Promise<HostConnection> {
    const pauses = this.#options.pauseMs ?? { first: 500, longest: 5_000 };
    for (let tries = 1; ; tries++) {
      if (signal.aborted) throw new HostError('cancelled', { host });
      try {
        return await unlessAborted(this.#shared(host), signal, () => new HostError('cancelled', { host }));
      } catch (thrown) {
        const error = asHostError(thrown, { host });
        const nextInMs = Math.min(pauses.first * 2 ** (tries - 1), pauses.longest);
        if (!error.retryable || performance.now() + nextInMs > until) throw error;
        this.#options.onEvent?.({ host, state: 'waiting', error, tries, nextInMs });
        await pause(nextInMs, signal);
      }
    }
  }

  /** Returns the shared connection. Concurrent callers await the same attempt. */
  #shared(host: string): Promise<HostConnection> {
    const present = this.#connections.get(host);
    if (present) return present;
    const making = this.#make(host);
    this.#connections.set(host, making);
    const forget = () => {
      if (this.#connections.get(host) === making) this.#connections.delete(host);
    };
    making.then((connection) => {
      this.#options.onEvent?.({ host, state: 'connected' });
      connection.onLost((error) => {
        forget();
        this.#options.onEvent?.({ host, state: 'lost', error });
      });
    }, forget);
    return making;
  }

  async #make(host: string): Promise<HostConnection> {
    const target = await this.#options.targetOf(host);
    return (this.#options.connect ?? connect)(target, { signal: this.#closing.signal });
  }
}
