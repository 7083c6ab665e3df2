import { setTimeout as sleep } from 'node:timers/promises';
import type { Runbook } from '@/lib/runbook/runbook';
import type { ClusterState } from '../ports/cluster-port';
import type { DriveContext } from '../steps/step-context';
import { fenced } from './fence';

/** Minimum interval between writes of the cluster state. */
const storeEveryMs = 250;
/** How far back to look for duplicate events. A watch doesn't replay older ones, even with clock skew. */
const saidMs = 10 * 60_000;
/** How long to wait after a successful run for the watch to report every node as Ready. */
const settleMs = 10_000;

/**
 * Watches the Kubernetes API from when the kubeconfig is available (immediately, for an existing cluster) until the run
 * ends. Watch errors never fail the run.
 *
 * States: idle → watching → ended.
 */
export class ClusterWatch {
  readonly #context: DriveContext;
  readonly #runbook: Runbook;
  readonly #abort = new AbortController();
  #running: Promise<void> | null = null;
  /** The latest cluster state that hasn't been stored yet, or null. */
  #unstored: ClusterState | null = null;
  #latest: ClusterState | null = null;
  #storing: Promise<void> | null = null;

  constructor(context: DriveContext, runbook: Runbook) {
    this.#context = context;
    this.#runbook = runbook;
  }

  /** Aborts the watch, and resolves once it has stopped. */
  get ended(): Promise<void> {
    this.#abort.abort();
    return Promise.allSettled([this.#running, this.#storing]).then(() => {});
  }

  startWhenPossible(): void {
    const { watch } = this.#runbook;
    const { outputs, secrets } = this.#context.values;
    const kubeconfig = watch && (watch.existing ? secrets[watch.existing.secret] : outputs[watch.kubeconfigOutput]);
    if (this.#running || !kubeconfig) return;
    this.#running = this.#watch(kubeconfig).catch(() => {});
  }

  async #watch(kubeconfig: string): Promise<void> {
    const { engine, hosts, shutdown, log, redactor } = this.#context;
    // If this fails, the only effect is a few duplicate lines.
    const said = await this.#saidBefore().catch(() => new Set<string>());
    await engine.watchCluster({
      kubeconfig,
      runbook: this.#runbook,
      hosts,
      signal: AbortSignal.any([shutdown, this.#abort.signal]),
      sink: {
        state: (state) => this.#store(state),
        line: (text) => {
          const line = {
            host: '',
            step: 'kubernetes',
            attempt: 0,
            stream: 'kubernetes',
            text,
            at: Date.now(),
          } as const;
          log.write([line]).catch(() => {});
        },
        wasSaid: (line) => said.has(redactor.line(line)),
      },
    });
  }

  /** Event lines logged by the previous driver, needed because a new watch lists recent events again. */
  async #saidBefore(): Promise<ReadonlySet<string>> {
    const { pool, runId } = this.#context.held;
    const { rows } = await pool.query<{ text: string }>(
      `SELECT text FROM log_line WHERE run_id = $1 AND stream = 'kubernetes' AND at > to_timestamp($2 / 1000.0)`,
      [runId, Date.now() - saidMs],
    );
    return new Set(rows.map(({ text }) => text));
  }

  /** Waits briefly for all nodes to become Ready, the last change after an install. */
  async settle(): Promise<void> {
    if (!this.#running) return;
    const until = Date.now() + settleMs;
    while (Date.now() < until && !this.#context.shutdown.aborted && !this.#ready()) await sleep(100);
  }

  async stop(): Promise<void> {
    this.#abort.abort();
    await this.#running;
    await this.#storing;
  }

  #ready(): boolean {
    const state = this.#latest;
    if (!state?.watching || state.nodes.length < this.#runbook.hosts.length) return false;
    return state.nodes.every((node) => node.ready === 'ready');
  }

  #store(state: ClusterState) {
    this.#latest = state;
    this.#unstored = state;
    this.#storing ??= this.#storeLoop().finally(() => {
      this.#storing = null;
    });
  }

  async #storeLoop(): Promise<void> {
    const { held, shutdown } = this.#context;
    while (this.#unstored && !shutdown.aborted) {
      const { redactor } = this.#context;
      // Status messages from operators and pods can contain secrets, so redact them like log lines.
      const clean = (_key: string, value: unknown) => (typeof value === 'string' ? redactor.line(value) : value);
      const state = JSON.stringify(this.#unstored, clean);
      this.#unstored = null;
      try {
        await fenced(held, (client) =>
          client.query('UPDATE run SET cluster = $2::jsonb WHERE id = $1', [held.runId, state]),
        );
      } catch {
        // Safe to ignore: steps detect fencing themselves, and after a database outage the next state is stored.
      }
      if (!this.#abort.signal.aborted) await sleep(storeEveryMs);
    }
  }
}
