import { HostError, type HostErrorValues } from './error';
import { pause } from './pause';

/**
 * Limits new SSH connections per server. By default, sshd randomly drops connections once 10 are unauthenticated
 * (sshd_config(5), MaxStartups 10:30:100). Administrators and monitoring tools count towards that limit too.
 */
export type ConnectionLimits = {
  /** Concurrent handshakes per server. */
  atOnce: number;
  /** New connections per server per second. */
  perSecond: number;
  /** Concurrent handshakes in total. A key exchange takes about 10 ms of CPU. */
  inAll: number;
  /** Maximum number of open connections in this process. */
  open: number;
};
const usualLimits: ConnectionLimits = { atOnce: 6, perSecond: 20, inAll: 48, open: 1024 };

/** Rate limiter state for one SSH server. */
type Server = {
  /** The current limit on concurrent handshakes. */ limit: number;
  inside: number;
  nextAt: number;
  /** Successful logins since the last dropped connection or limit increase. */
  good: number;
};
type Waiting = { server: Server; admit: () => void };

/** Consecutive successful logins after which the concurrency limit grows by one. */
const goodEnough = 8;

/** Queues connections to avoid overloading sshd. A dropped connection halves that server's concurrency, down to one. */
export class ConnectionLimiter {
  readonly #limits: ConnectionLimits;
  readonly #servers = new Map<string, Server>();
  #waiting: Waiting[] = [];
  #inside = 0;
  #open = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(limits: ConnectionLimits = usualLimits) {
    this.#limits = limits;
  }

  /**
   * Runs the connection attempt `work` when the limits for server `at` allow it. Propagates errors from `work`.
   * @throws HostError `cancelled` if the signal aborts while queued
   */
  async pass<T>(at: string, work: () => Promise<T>, signal: AbortSignal, values: HostErrorValues): Promise<T> {
    const server = this.#servers.get(at) ?? { limit: this.#limits.atOnce, inside: 0, nextAt: 0, good: 0 };
    this.#servers.set(at, server);
    await this.#admitted(server, signal, values);
    try {
      const made = await work();
      server.good++;
      if (server.good >= goodEnough && server.limit < this.#limits.atOnce)
        Object.assign(server, { good: 0, limit: server.limit + 1 });
      return made;
    } catch (error) {
      if (error instanceof HostError && error.code === 'dropped') {
        Object.assign(server, { good: 0, limit: Math.max(1, Math.floor(server.limit / 2)) });
      }
      throw error;
    } finally {
      this.#inside--;
      server.inside--;
      this.#admit();
    }
  }

  /** Registers an open connection. Call the returned function when it closes. */
  opened(): () => void {
    this.#open++;
    let open = true;
    return () => {
      if (!open) return;
      open = false;
      this.#open--;
      this.#admit();
    };
  }

  #admitted(server: Server, signal: AbortSignal, values: HostErrorValues): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal.aborted) return reject(new HostError('cancelled', values));
      const abort = () => {
        this.#waiting = this.#waiting.filter((each) => each !== mine);
        reject(new HostError('cancelled', values));
      };
      const mine: Waiting = {
        server,
        admit: () => {
          signal.removeEventListener('abort', abort);
          resolve();
        },
      };
      signal.addEventListener('abort', abort, { once: true });
      this.#waiting.push(mine);
      this.#admit();
    });
  }

  /** Starts queued connections in order as the limits allow, and schedules the next pass. */
  #admit(): void {
    clearTimeout(this.#timer);
    const now = performance.now();
    let soonest = Number.POSITIVE_INFINITY;
    const stay: Waiting[] = [];
    for (const each of this.#waiting) {
      const { server } = each;
      const full = this.#inside >= this.#limits.inAll || this.#open + this.#inside >= this.#limits.open;
      if (full || server.inside >= server.limit) stay.push(each);
      else if (server.nextAt > now) {
        soonest = Math.min(soonest, server.nextAt);
        stay.push(each);
      } else {
        server.inside++;
        this.#inside++;
        server.nextAt = now + 1000 / this.#limits.perSecond;
        each.admit();
      }
    }
    this.#waiting = stay;
    if (soonest !== Number.POSITIVE_INFINITY) this.#timer = setTimeout(() => this.#admit(), Math.max(1, soonest - now));
  }
}

/** Initial and maximum backoff after a dropped connection, in milliseconds. Jitter scales it to 50–100%. */
const dropPause = { first: 200, longest: 3_000 };

/**
 * Connects through the limiter, and retries if sshd drops the connection before authentication. MaxStartups drops
 * connections at random, so retries use jitter to avoid colliding again.
 * @param patienceMs total retry time; 0 disables retries
 */
export async function connectWithRetries<T>(
  limiter: ConnectionLimiter,
  at: string,
  work: () => Promise<T>,
  { signal, values, patienceMs }: { signal: AbortSignal; values: HostErrorValues; patienceMs: number },
): Promise<T> {
  const until = performance.now() + patienceMs;
  for (let tries = 1; ; tries++) {
    try {
      return await limiter.pass(at, work, signal, values);
    } catch (error) {
      if (!(error instanceof HostError) || error.code !== 'dropped' || signal.aborted) throw error;
      const longest = Math.min(dropPause.first * 2 ** (tries - 1), dropPause.longest);
      const ms = longest * (0.5 + Math.random() / 2);
      if (performance.now() + ms > until) throw new HostError('dropped', { ...error.values, tries }, { cause: error });
      await pause(ms, signal);
    }
  }
}
