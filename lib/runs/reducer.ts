import type { Runbook, Step } from '@/lib/runbook/runbook';
import { urgency } from './critical-path';
import { type AttemptState, maxConcurrentThrottledSteps, type RunState } from './view';
import { isActive, isDone, isFinal } from './worker/transition';

export type AttemptSummary = { stepId: string; number: number; state: AttemptState; error?: { skipped?: true } | null };

/** Whether the attempt failed and the run continues without the step. */
export const isSkipped = (step: Step | undefined, attempt: AttemptSummary | undefined): boolean =>
  attempt?.state === 'failed' && Boolean(step?.optional || attempt.error?.skipped);

export type Limits = { stepsPerHost: number };

export type SchedulingDecision = {
  /** Waiting steps that may begin now, most urgent first. */
  start: string[];
  /** Started but unfinished steps, which a new driver resumes. */
  resume: string[];
  /** Active steps to stop because the run was cancelled. */
  stop: string[];
  /** The run's final state; null while it can still make progress. */
  finish: Extract<RunState, 'succeeded' | 'failed' | 'cancelled'> | null;
};

/** The stored state is inconsistent. The engine stops rather than guess. */
export class ContradictionError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'ContradictionError';
  }
}

/** Validates the attempt history, and returns each step's current attempt. */
export function currentAttempts(runbook: Runbook, attempts: AttemptSummary[]): Map<string, AttemptSummary> {
  const known = new Set(runbook.steps.map((step) => step.id));
  const renewable = new Set(runbook.steps.flatMap((step) => step.renews ?? []));
  const current = new Map<string, AttemptSummary>();
  for (const attempt of attempts.toSorted((a, b) => a.number - b.number)) {
    if (!known.has(attempt.stepId)) throw new ContradictionError(`attempt of unknown step ${attempt.stepId}`);
    const previous = current.get(attempt.stepId);
    if (attempt.number !== (previous?.number ?? 0) + 1)
      throw new ContradictionError(`${attempt.stepId}: attempt ${attempt.number} after ${previous?.number ?? 'none'}`);
    const renewed = previous && isDone(previous.state) && renewable.has(attempt.stepId);
    if (previous && !renewed && previous.state !== 'failed' && previous.state !== 'cancelled')
      throw new ContradictionError(
        `${attempt.stepId}: attempt ${attempt.number} exists while the previous attempt is ${previous.state}`,
      );
    current.set(attempt.stepId, attempt);
  }
  for (const step of runbook.steps)
    if (!current.has(step.id)) throw new ContradictionError(`${step.id} has no attempt`);
  return current;
}

/** A pure function that decides which steps to start, resume or stop, given the stored attempts. */
export function reduce(
  runbook: Runbook,
  attempts: AttemptSummary[],
  cancelRequested: boolean,
  limits: Limits,
): SchedulingDecision {
  const current = currentAttempts(runbook, attempts);
  const stateOf = (id: string) => {
    const attempt = current.get(id);
    if (!attempt) throw new ContradictionError(`${id} is needed by a step but isn't in the runbook`);
    return attempt.state;
  };
  const steps = new Map(runbook.steps.map((step) => [step.id, step]));
  const ready = (needs: string[]) =>
    needs.every((id) => isDone(stateOf(id)) || isSkipped(steps.get(id), current.get(id)));
  // Include earlier attempts: a renewed step had already finished when its dependents started.
  const done = new Set(
    attempts
      .filter((each) => isDone(each.state) || isSkipped(steps.get(each.stepId), each))
      .map(({ stepId }) => stepId),
  );

  for (const step of runbook.steps) {
    const state = stateOf(step.id);
    if ((isActive(state) || isDone(state)) && !step.needs.every((id) => done.has(id)))
      throw new ContradictionError(`${step.id} is ${state} although a step that it needs isn't done`);
  }

  const active = runbook.steps.filter((step) => isActive(stateOf(step.id)));
  if (cancelRequested && active.length > 0) {
    const ids = active.map((step) => step.id);
    return { start: [], resume: ids, stop: ids, finish: null };
  }

  const busy = new Map<string, number>();
  // A `precedes` step uses no slot, or the steps waiting for it could block it.
  for (const step of active) if (!step.precedes) busy.set(step.host, (busy.get(step.host) ?? 0) + 1);
  const rank = urgency(runbook.steps);
  const start: string[] = [];
  if (!cancelRequested) {
    const startable = runbook.steps
      .filter((step) => stateOf(step.id) === 'waiting' && ready([...step.needs, ...(step.renews ?? [])]))
      .toSorted((a, b) => (rank.get(b.id) ?? 0) - (rank.get(a.id) ?? 0));
    let throttled = active.filter((step) => step.throttled).length;
    for (const step of startable) {
      const onHost = busy.get(step.host) ?? 0;
      if (onHost >= limits.stepsPerHost && !step.precedes) continue;
      if (step.throttled && ++throttled > maxConcurrentThrottledSteps) continue;
      if (!step.precedes) busy.set(step.host, onHost + 1);
      start.push(step.id);
    }
  }

  const over = active.length === 0 && start.length === 0;
  return {
    start,
    resume: active.map((step) => step.id),
    stop: [],
    finish: over ? ending(runbook, current, cancelRequested) : null,
  };
}

function ending(
  { steps }: Runbook,
  current: Map<string, AttemptSummary>,
  cancelRequested: boolean,
): 'succeeded' | 'failed' | 'cancelled' {
  // A failed `precedes` step or a skipped step doesn't fail the run.
  const spared = new Set(
    steps.filter((step) => step.precedes || isSkipped(step, current.get(step.id))).map(({ id }) => id),
  );
  const states = [...current.values()]
    .filter(({ stepId, state }) => state !== 'failed' || !spared.has(stepId))
    .map((attempt) => attempt.state);
  if (states.every(isDone)) return 'succeeded';
  if (cancelRequested) return 'cancelled';
  if (states.includes('failed')) return 'failed';
  if (states.includes('cancelled')) return 'cancelled';
  const stuck = [...current.values()].filter((attempt) => !isFinal(attempt.state)).map((attempt) => attempt.stepId);
  throw new ContradictionError(`nothing failed, yet these steps can never start: ${stuck.join(', ')}`);
}
