import type { V1ContainerStatus, V1Pod } from '@kubernetes/client-node';
import { lastTermination, nameOf, statusesOf } from './diagnosis-context';
import { timeOf } from './objects';

/** A log request for one container exit. `previous` is set if a replacement is running or waiting. */
export type CrashLogRequest = { pod: string; container: string; previous: boolean };

/** Limits for the log tail. The error is near the end, followed at most by a stack trace. */
export const lastLines = 20;
export const lastBytes = 8_192;

export const containerKey = (pod: V1Pod, status: V1ContainerStatus): string =>
  `${pod.metadata?.uid ?? nameOf(pod)}/${status.name}`;

/**
 * Caches the log tails of failed containers. Rainbond's containers write no termination message, so the log is read
 * once per exit. An unreadable log counts as empty. The previous tail is kept until the new one arrives.
 */
export class CrashLogCache {
  /** Log tails keyed by `containerKey`. The value is '' for an empty or unreadable log. */
  readonly said = new Map<string, string>();
  readonly #read: (ask: CrashLogRequest) => Promise<string>;
  readonly #changed: () => void;
  /** The exit time for which each log was requested, in milliseconds since the epoch. */
  readonly #asked = new Map<string, number>();

  constructor(read: (ask: CrashLogRequest) => Promise<string>, changed: () => void) {
    this.#read = read;
    this.#changed = changed;
  }

  /** Fetches missing logs for these pods and discards those of deleted pods. */
  of(pods: V1Pod[]): void {
    const current = new Set<string>();
    for (const pod of pods)
      for (const status of statusesOf(pod)) {
        const key = containerKey(pod, status);
        current.add(key);
        const end = lastTermination(status);
        const endedAt = timeOf(end?.finishedAt);
        if (!end || end.exitCode === 0 || end.message || this.#asked.get(key) === endedAt) continue;
        this.#asked.set(key, endedAt);
        void this.#ask(key, { pod: nameOf(pod), container: status.name, previous: !status.state?.terminated });
      }
    for (const key of this.#asked.keys())
      if (!current.has(key)) {
        this.#asked.delete(key);
        this.said.delete(key);
      }
  }

  async #ask(key: string, ask: CrashLogRequest): Promise<void> {
    const said = await this.#read(ask).catch(() => '');
    if (!this.#asked.has(key)) return;
    this.said.set(key, said);
    this.#changed();
  }
}
