import { setTimeout as sleep } from 'node:timers/promises';
import type { EngineLimits } from '../engine';
import { HostFailure, type RunHosts } from '../ports/hosts-port';

const lostForMs = 30 * 60_000;

/**
 * Waits for unreachable hosts. One shared probe per host detects its return, logs it once, and resumes all waiting
 * work.
 */
export class HostRetryPolicy {
  readonly #hosts: RunHosts;
  readonly #limits: EngineLimits;
  readonly #say: (host: string, text: string) => void;
  readonly #recovering = new Map<string, Promise<void>>();
  /** When `once` last gave up on each host. */
  readonly #lost = new Map<string, number>();

  constructor(hosts: RunHosts, limits: EngineLimits, say: (host: string, text: string) => void) {
    this.#hosts = hosts;
    this.#limits = limits;
    this.#say = say;
  }

  /**
   * Retries `work` after each lost connection, so it must be idempotent. Throws the HostFailure if it isn't retryable
   * or the timeout expires.
   */
  async with<T>(
    host: string,
    signal: AbortSignal,
    work: () => Promise<T>,
    patienceMs = this.#limits.patienceMs,
  ): Promise<T> {
    let firstFailure = 0;
    let pause = this.#limits.retryMs.first;
    for (;;) {
      const began = Date.now();
      try {
        return await work();
      } catch (error) {
        if (!(error instanceof HostFailure) || !error.retryable || error.host || signal.aborted) throw error;
        // A failure after a period of success is a new outage, so reset the timeout and backoff.
        if (Date.now() - began > this.#limits.retryMs.longest * 2) {
          firstFailure = 0;
          pause = this.#limits.retryMs.first;
        }
        firstFailure ||= Date.now();
        if (Date.now() - firstFailure >= patienceMs) throw error;
        const failedAtOnce = Date.now() - began < pause;
        await this.#recovered(host, error, signal, patienceMs);
        if (failedAtOnce) await sleep(pause, undefined, { signal });
        pause = Math.min(pause * 2, this.#limits.retryMs.longest);
      }
    }
  }

  /** Like `with`, but waits for a host only once: after giving up, later work gets one try, so 100 steps don't wait 100 times. */
  async once<T>(host: string, signal: AbortSignal, work: () => Promise<T>, patienceMs: number): Promise<T> {
    try {
      return await this.with(host, signal, work, this.firstUsable([host]) ? patienceMs : 0);
    } catch (error) {
      if (error instanceof HostFailure && !signal.aborted) {
        error.host ??= host;
        this.#lost.set(error.host, Date.now());
      }
      throw error;
    }
  }

  /** The first of these hosts that `once` hasn't given up on lately. */
  firstUsable(hosts: string[]): string | undefined {
    return hosts.find((host) => Date.now() - (this.#lost.get(host) ?? 0) > lostForMs);
  }

  /**
   * Shares one probe among all callers for a host. If the caller that started it is aborted, the others probe again.
   */
  #recovered(host: string, lost: HostFailure, signal: AbortSignal, patienceMs: number): Promise<void> {
    const underWay = this.#recovering.get(host);
    if (underWay) return underWay.catch(() => signal.throwIfAborted());
    const recovering = this.#recover(host, lost, signal, patienceMs).finally(() => this.#recovering.delete(host));
    this.#recovering.set(host, recovering);
    return recovering;
  }

  async #recover(host: string, lost: HostFailure, signal: AbortSignal, patienceMs: number): Promise<void> {
    const since = Date.now();
    this.#say(host, `connection to ${host} lost (${lost.code}); trying again`);
    let pause = this.#limits.retryMs.first;
    for (;;) {
      try {
        await this.#hosts.script(host, 'true', { deadlineMs: 10_000, signal });
        this.#say(host, `connection to ${host} restored after ${((Date.now() - since) / 1000).toFixed(1)} s`);
        return;
      } catch (error) {
        if (!(error instanceof HostFailure) || !error.retryable) throw error;
        if (Date.now() - since > patienceMs) {
          this.#say(host, `${host} was unreachable for ${Math.round(patienceMs / 1000)} s (${error.code}); giving up`);
          throw error;
        }
      }
      await sleep(pause, undefined, { signal });
      pause = Math.min(pause * 2, this.#limits.retryMs.longest);
    }
  }
}
