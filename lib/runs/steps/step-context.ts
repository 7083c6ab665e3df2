import type { PoolClient } from 'pg';
import type { RenderedStep } from '@/lib/runbook/render';
import type { Step } from '@/lib/runbook/runbook';
import type { Engine } from '../engine';
import type { LogWriter, NewLine } from '../logs/log-writer';
import type { Redactor } from '../logs/redact';
import type { ActRef, RunHosts } from '../ports/hosts-port';
import type { AttemptState, StepError } from '../view';
import type { AttemptRow } from '../worker/attempt-row';
import { fenced, type RunOwnership } from '../worker/fence';
import type { FirstChangeBarrier } from '../worker/first-change';
import type { Semaphore } from '../worker/semaphore';
import { transition } from '../worker/transition';
import type { FileLocks } from './file-locks';
import type { HostRetryPolicy } from './host-retry';
import type { RunValues } from './run-values';

/** State shared by all steps of a run for the lifetime of one driver. */
export type DriveContext = {
  engine: Engine;
  held: RunOwnership;
  planId: string;
  planRevision: number;
  steps: Step[];
  bundleFolder: string;
  /** Uploads come from Slipway's download cache rather than a bundle. */
  online: boolean;
  hosts: RunHosts;
  log: LogWriter;
  patience: HostRetryPolicy;
  uploads: Semaphore;
  fileLocks: FileLocks;
  downloads: Semaphore;
  /** A step's priority: estimated seconds of work that depend on it (critical-path.ts). */
  urgencyOf: (stepId: string) => number;
  firstChange: FirstChangeBarrier;
  values: RunValues;
  redactor: Redactor;
  /** Stops the driver and all its writes, without ending the run. */
  shutdown: AbortSignal;
};

/** A step with its placeholders resolved. It may contain secrets, so never store or display it. */
export type ResolvedStep = Omit<Step, keyof RenderedStep> & RenderedStep;

/** The state of a running attempt. */
export class StepContext {
  readonly drive: DriveContext;
  readonly step: ResolvedStep;
  readonly attempt: AttemptRow;
  /** Aborted when a user cancels the run. */
  readonly cancel: AbortSignal;
  /** Aborted on cancellation or driver shutdown. */
  readonly signal: AbortSignal;
  state: AttemptState;
  /** The run's last log line number when the current stage started; 0 if it started in another process. */
  partSeq = 0;

  constructor(drive: DriveContext, step: ResolvedStep, attempt: AttemptRow, cancel: AbortSignal) {
    this.drive = drive;
    this.step = step;
    this.attempt = attempt;
    this.cancel = cancel;
    this.signal = AbortSignal.any([drive.shutdown, cancel]);
    this.state = attempt.state;
  }

  /** A context for work within the current stage that `signal` can cancel too. */
  cancelledBy(signal: AbortSignal): StepContext {
    const { drive, step, attempt, cancel, state } = this;
    return new StepContext(drive, step, { ...attempt, state }, AbortSignal.any([cancel, signal]));
  }

  get ref(): ActRef {
    return { runId: this.drive.held.runId, stepId: this.step.id, attempt: this.attempt.number };
  }

  line(stream: 'out' | 'engine', text: string, end?: number): NewLine {
    const { id: step, host } = this.step;
    return { host, step, attempt: this.attempt.number, stream, text, at: Date.now(), end };
  }

  async say(text: string): Promise<void> {
    await this.drive.log.write([this.line('engine', text)]);
  }

  /**
   * Retries `work` after connection loss, so it must be idempotent. `precedes` steps don't retry, because they block
   * others.
   * @param host where the work runs. Calls for different hosts may be nested.
   */
  patiently<T>(work: () => Promise<T>, signal = this.signal, host = this.step.host): Promise<T> {
    const { precedes, optional, fallbackHosts } = this.step;
    const { patience, engine } = this.drive;
    if (precedes) return work();
    if (!optional && !fallbackHosts) return patience.with(host, signal, work);
    // Wait longer for the last host that can run the step, because the run can't continue without it.
    const last = host === this.step.host && fallbackHosts && !patience.firstUsable(fallbackHosts);
    return patience.once(host, signal, work, last ? engine.limits.patienceMs : engine.limits.briefPatienceMs);
  }

  async move(to: AttemptState, error: StepError | null = null, more?: (client: PoolClient) => Promise<void>) {
    const { runId } = this.drive.held;
    await fenced(this.drive.held, async (client) => {
      await transition(client, { runId, stepId: this.step.id, number: this.attempt.number }, this.state, to, error);
      await more?.(client);
      const { rows } = await client.query<{ seq: number }>('SELECT last_seq AS seq FROM run WHERE id = $1', [runId]);
      this.partSeq = rows[0]?.seq ?? 0;
    });
    this.state = to;
  }
}
