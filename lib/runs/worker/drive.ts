import { setTimeout as sleep } from 'node:timers/promises';
import { isFetch } from '@/lib/runbook/console-steps';
import { render } from '@/lib/runbook/render';
import { type Runbook, runbookSchema } from '@/lib/runbook/runbook';
import { inTransaction } from '@/lib/store/in-transaction';
import { urgency } from '../critical-path';
import type { Engine } from '../engine';
import { LogWriter } from '../logs/log-writer';
import { updatePlanAfterRun } from '../plan-after-run';
import { reduce, type SchedulingDecision } from '../reducer';
import { executeStep } from '../steps/execute-step';
import { FileLocks } from '../steps/file-locks';
import { HostRetryPolicy } from '../steps/host-retry';
import { loadValues } from '../steps/run-values';
import { type DriveContext, type ResolvedStep, StepContext } from '../steps/step-context';
import type { RunState } from '../view';
import { type AttemptRow, attemptsOf } from './attempt-row';
import { ClusterWatch } from './cluster-watch';
import { checkFence, FencedError, fenced, takeOver } from './fence';
import { FirstChangeBarrier } from './first-change';
import { Semaphore } from './semaphore';
import { transition } from './transition';

/** How often to poll for a cancellation or retry if no notification arrives. */
const lookEveryMs = 2_000;
/** Timeout for cleaning up hosts after a run. Any leftovers are on tmpfs. */
const cleanMs = 3_000;

export type DriverResult =
  | { kind: 'finished'; state: RunState }
  /** The run isn't queued or running. */
  | { kind: 'nothing-to-drive' }
  /** Another driver took over, and this one has stopped. */
  | { kind: 'fenced' }
  /** `signal` was aborted. The next driver resumes the run. */
  | { kind: 'stopped' };

export type DriveOptions = {
  signal: AbortSignal;
  /** Subscribes to cancellations and retries of this run. Returns an unsubscribe function. */
  onControl?: (callback: () => void) => () => void;
};

/**
 * Executes a run from its current state to completion:
 *
 * take over → load → (reduce the stored state → start, resume or stop steps)* → finish
 *
 * The state is reread before each decision, because users can retry or cancel concurrently.
 */
export async function drive(engine: Engine, runId: string, options: DriveOptions): Promise<DriverResult> {
  const driven = await wasDriven(engine, runId);
  const fence = await takeOver(engine.pool, runId);
  if (fence === null) return { kind: 'nothing-to-drive' };
  const over = new AbortController();
  const shutdown = AbortSignal.any([options.signal, over.signal]);
  const held = { pool: engine.pool, runId, fence };
  const run = await loadRun(engine, runId);
  const { values, redactor } = await loadValues(engine.pool, engine.unseal, runId);
  const log = new LogWriter(held, redactor, (error) => over.abort(error));
  const hosts = await engine.openHosts({ id: runId, planId: run.planId, planRevision: run.planRevision });
  const say = (host: string, text: string) =>
    void log.write([{ host, step: '', attempt: 0, stream: 'engine', text, at: Date.now() }]).catch(() => {});
  const ranks = urgency(run.runbook.steps);
  const context: DriveContext = {
    engine,
    held,
    planId: run.planId,
    planRevision: run.planRevision,
    steps: run.runbook.steps,
    bundleFolder: run.bundleFolder,
    online: run.runbook.steps.some(isFetch),
    hosts,
    log,
    patience: new HostRetryPolicy(hosts, engine.limits, say),
    uploads: new Semaphore(engine.limits.uploadsAtOnce),
    fileLocks: new FileLocks(),
    downloads: new Semaphore(engine.limits.downloadsAtOnce),
    urgencyOf: (stepId) => ranks.get(stepId) ?? 0,
    firstChange: new FirstChangeBarrier(run.runbook.steps),
    values,
    redactor,
    shutdown,
  };
  const watch = new ClusterWatch(context, run.runbook);
  try {
    if (driven && run.lastSeq > 0) say('', 'Slipway was restarted or replaced; resuming from the saved state');
    const state = await new Driver(context, run.runbook, over, watch).run(options.onControl);
    if (state !== null) return { kind: 'finished', state };
  } catch (error) {
    if (!(error instanceof FencedError)) throw error;
    return { kind: 'fenced' };
  } finally {
    over.abort();
    log.abandon(new FencedError(runId, fence));
    await watch.ended;
    await hosts.close().catch(() => {});
  }
  if (options.signal.aborted) return { kind: 'stopped' };
  throw over.signal.reason;
}

class Driver {
  readonly #context: DriveContext;
  readonly #runbook: Runbook;
  readonly #over: AbortController;
  readonly #watch: ClusterWatch;
  /** Steps that this process is executing. */
  readonly #active = new Map<string, { cancel: AbortController; done: Promise<void> }>();
  #wake = () => {};

  constructor(context: DriveContext, runbook: Runbook, over: AbortController, watch: ClusterWatch) {
    this.#context = context;
    this.#runbook = runbook;
    this.#over = over;
    this.#watch = watch;
  }

  /** Returns the run's final state, or null if this driver stopped before the run finished. */
  async run(onControl: DriveOptions['onControl']): Promise<RunState | null> {
    const { shutdown } = this.#context;
    const stopListening = onControl?.(() => this.#wake());
    const onShutdown = () => this.#wake();
    shutdown.addEventListener('abort', onShutdown, { once: true });
    try {
      while (!shutdown.aborted) {
        const woken = new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
        this.#watch.startWhenPossible();
        // The stored state of an active step may be stale once it is read, so start only steps that were inactive
        // before the read. A step that finishes meanwhile wakes this loop for another pass.
        const atWork = new Set(this.#active.keys());
        const { moves, attempts } = await this.#decide();
        if (moves.finish && this.#active.size === 0) {
          const finished = await this.#finish(moves.finish);
          if (finished) return finished;
          continue;
        }
        for (const id of moves.stop) this.#active.get(id)?.cancel.abort(new Error('cancelled by a user'));
        const left = this.#context.firstChange.look(attempts, [...moves.resume, ...moves.start]);
        if (left) this.#active.get(left)?.cancel.abort(new Error('nothing was changed'));
        for (const id of [...moves.resume, ...moves.start])
          if (!atWork.has(id)) this.#runPreflightJob(id, attempts, moves.stop.includes(id));
        await Promise.race([woken, sleep(lookEveryMs, undefined, { ref: false })]);
      }
      if (this.#over.signal.aborted) throw this.#over.signal.reason;
      return null;
    } finally {
      stopListening?.();
      shutdown.removeEventListener('abort', onShutdown);
      if (!shutdown.aborted) this.#over.abort();
      await Promise.allSettled([...this.#active.values()].map(({ done }) => done));
    }
  }

  async #decide(): Promise<{ moves: SchedulingDecision; attempts: AttemptRow[] }> {
    const { engine, held } = this.#context;
    const attempts = await attemptsOf(engine.pool, held.runId);
    const { rows } = await engine.pool.query<{ cancelled: boolean; fence: number }>(
      'SELECT cancel_requested_at IS NOT NULL AS cancelled, fence FROM run WHERE id = $1',
      [held.runId],
    );
    if (rows[0]?.fence !== held.fence) throw new FencedError(held.runId, held.fence);
    return { moves: reduce(this.#runbook, attempts, rows[0].cancelled, engine.limits), attempts };
  }

  #runPreflightJob(stepId: string, attempts: AttemptRow[], cancelled: boolean) {
    if (this.#active.has(stepId)) return;
    const step = this.#runbook.steps.find((each) => each.id === stepId);
    const attempt = attempts.findLast((each) => each.stepId === stepId);
    if (!step || !attempt) return;
    const cancel = new AbortController();
    if (cancelled) cancel.abort(new Error('cancelled by a user'));
    const done = this.#execute(step, attempt, cancel.signal)
      .catch((error: unknown) => this.#over.abort(error))
      .finally(() => {
        this.#active.delete(stepId);
        this.#wake();
      });
    this.#active.set(stepId, { cancel, done });
  }

  async #execute(step: Runbook['steps'][number], attempt: AttemptRow, cancel: AbortSignal): Promise<void> {
    let rendered: ResolvedStep;
    try {
      rendered = { ...step, ...render(step, this.#context.values) };
    } catch (error) {
      return this.#refuse(step.id, attempt, error);
    }
    if (step.fallbackHosts) {
      const hosts = [step.host, ...step.fallbackHosts];
      const host = this.#context.patience.firstUsable(hosts) ?? step.host;
      rendered = { ...rendered, host, fallbackHosts: hosts.filter((each) => each !== host) };
    }
    await executeStep(new StepContext(this.#context, rendered, attempt, cancel));
  }

  /** Fails a step that can't be rendered because a placeholder has no value. */
  async #refuse(stepId: string, attempt: AttemptRow, error: unknown): Promise<void> {
    const { held, redactor } = this.#context;
    const message = redactor.line(error instanceof Error ? error.message : String(error));
    await fenced(held, async (client) => {
      const key = { runId: held.runId, stepId, number: attempt.number };
      let { state } = attempt;
      if (state === 'waiting') {
        await transition(client, key, state, 'observing');
        state = 'observing';
      }
      const failure = {
        part: 'engine',
        code: 'not-rendered',
        exitCode: null,
        command: '',
        line: 0,
        message,
        seq: 0,
      } as const;
      await transition(client, key, state, 'failed', failure);
    });
  }

  /** Finishes the run. Returns null if a step was retried concurrently, in which case the run continues. */
  async #finish(state: NonNullable<SchedulingDecision['finish']>): Promise<RunState | null> {
    const { engine, held, hosts, log } = this.#context;
    if (state === 'succeeded') {
      await this.#watch.settle();
      await fenced(held, async () => {});
      const signal = AbortSignal.timeout(cleanMs);
      const names = [...new Set(this.#runbook.steps.filter((step) => !isFetch(step)).map((step) => step.host))];
      await Promise.allSettled(names.map((name) => hosts.clean(name, held.runId, signal)));
    }
    await this.#watch.stop();
    await log.write([{ host: '', step: '', attempt: 0, stream: 'engine', text: `run ${state}`, at: Date.now() }]);
    await log.flush();
    return inTransaction(engine.pool, async (client) => {
      await checkFence(client, held);
      const { rows } = await client.query<{ cancelled: boolean }>(
        'SELECT cancel_requested_at IS NOT NULL AS cancelled FROM run WHERE id = $1',
        [held.runId],
      );
      const attempts = await attemptsOf(client, held.runId);
      const { finish } = reduce(this.#runbook, attempts, rows[0]?.cancelled ?? false, engine.limits);
      if (finish === null) return null;
      await client.query(`UPDATE run SET state = $2, finished_at = now() AT TIME ZONE 'utc' WHERE id = $1`, [
        held.runId,
        finish,
      ]);
      if (finish === 'succeeded') await updatePlanAfterRun(client, held.runId, this.#runbook);
      return finish;
    });
  }
}

/** Whether a previous driver was lost. Its run is still `running`, whereas a retried run is `queued`. */
async function wasDriven({ pool }: Engine, runId: string): Promise<boolean> {
  const { rowCount } = await pool.query(`SELECT 1 FROM run WHERE id = $1 AND state = 'running'`, [runId]);
  return rowCount === 1;
}

async function loadRun(engine: Engine, runId: string) {
  const { rows } = await engine.pool.query<{
    planId: string;
    planRevision: number;
    runbook: unknown;
    lastSeq: number;
    folder: string | null;
  }>(
    `SELECT run.plan_id AS "planId", run.plan_revision AS "planRevision", run.runbook, run.last_seq AS "lastSeq",
       revision.document #>> '{artifacts,folder}' AS folder
     FROM run LEFT JOIN plan_revision revision
       ON revision.plan_id = run.plan_id AND revision.number = run.plan_revision
     WHERE run.id = $1`,
    [runId],
  );
  const row = rows[0];
  if (!row) throw new Error(`run ${runId} no longer exists`);
  return { ...row, runbook: runbookSchema.parse(row.runbook), bundleFolder: row.folder ?? '' };
}
