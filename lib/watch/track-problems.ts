import type { Health } from '@/lib/cluster/health/health';
import { isUndecided, type Problem, type ProblemKind } from '@/lib/cluster/health/problem';
import {
  detectFlapping,
  type Episode,
  type Flapping,
  type History,
  isSustained,
  quietMsOf,
  recentHistory,
} from './flapping';
import type { Planned } from './planned';

/**
 *     present ──absent for `clearMs`──▶ ended, and recorded in the history
 *     present ──frequent in the history──▶ flapping ──absent for `quietMs`──▶ ended
 *     flapping ──present for unusually long──▶ present
 *
 * A problem doesn't change state while its status is unknown.
 */
export type TrackedProblem = {
  problem: Problem;
  since: number;
  /** Null while the problem is present or its status is unknown. */
  absentSince: number | null;
  /** Whether the problem was initially attributed to planned work. */
  planned: boolean;
  /** Whether the problem is currently attributed to planned work. */
  suppressed?: boolean;
  /** For lost redundancy, the last time that it was attributed to a failed host or planned work. */
  explainedAt?: number;
  /** The last time that the problem came back before it had ended. */
  returnedAt?: number;
  returns?: number;
  flapping?: Flapping;
  inTimeline: boolean;
  /** The problem's severity in the last notification that listed it. */
  alerted: Problem['severity'] | null;
};

export type Change = { at: number; change: 'began' | 'ended'; problem: Problem; planned: boolean };

export const clearMs = 30_000;
/** Grace period for replicas and applications to recover after their host is back. */
export const recoveryMs = 180_000;
/** A host's failure is detected up to this long after its first effects. */
const detectionMs = 75_000;
/** These kinds are recorded in the timeline even if too brief for an alert. */
const recordedAtOnce: ProblemKind[] = ['host-down', 'capability-down'];

export const isHeld = ({ problem, since, flapping }: TrackedProblem, now: number) =>
  flapping !== undefined || now - since >= problem.holdSeconds * 1000;

export const isConsequence = ({ explainedAt }: TrackedProblem, now: number) =>
  explainedAt !== undefined && now - explainedAt < recoveryMs;

/** Planned work, the effects of a failed host, and deployments (`limited/`) recur without a fault of their own. */
const canFlap = (one: TrackedProblem, now: number) =>
  !one.suppressed &&
  !isConsequence(one, now) &&
  one.problem.kind !== 'maintenance' &&
  !one.problem.id.startsWith('limited/');

/** The problem as it is reported: with its frequency, if it is flapping. */
export function reportedProblem({ problem, flapping, absentSince }: TrackedProblem, now: number): Problem {
  if (!flapping) return problem;
  const minutes = Math.max(1, Math.round(((absentSince ?? now) - flapping.since) / 60_000));
  return { ...problem, flapping: { count: flapping.count, minutes } };
}

type Check = Pick<Health, 'problems' | 'undecided' | 'hostsDown' | 'maintenance'>;

/** Follows problems from one health check to the next. `changes` are for the timeline. */
export function trackProblems(
  before: { tracked: TrackedProblem[]; history?: History },
  check: Check,
  planned: Planned,
  now: number,
) {
  const changes: Change[] = [];
  const known = new Map(before.tracked.map((one) => [one.problem.id, one]));
  const history = recentHistory(before.history ?? {}, now);
  const record = (id: string, at: number, until: number, flapped = false) => {
    history[id] = [...(history[id] ?? []), { at, ms: until - at, ...(flapped && { flapped }) }];
  };
  // Failovers after the failures of different hosts are separate events.
  if (check.problems.some(({ id, kind }) => kind === 'host-down' && !known.has(id) && !history[id])) {
    for (const [id, one] of known)
      if (!id.startsWith('host/') && now - one.since < detectionMs) known.set(id, { ...one, flapping: undefined });
    for (const id of Object.keys(history)) if (!id.startsWith('host/') && !known.get(id)?.flapping) delete history[id];
  }

  const tracked = check.problems.map((problem): TrackedProblem => {
    const { id, kind } = problem;
    const was = known.get(id);
    known.delete(id);
    if (was?.flapping && was.absentSince !== null) record(id, was.returnedAt ?? was.since, was.absentSince);
    const one = withFlapping(asPresent(was, problem, planned[id] ?? 0, now), history[id] ?? [], now);
    if (one.inTimeline || !(isHeld(one, now) || recordedAtOnce.includes(kind))) return one;
    changes.push({ at: one.since, change: 'began', problem: reportedProblem(one, now), planned: one.planned });
    return { ...one, inTimeline: true };
  });
  for (const [id, was] of known) {
    const one = asAbsent(was, check, now);
    const { absentSince: at, flapping } = one;
    if (at === null || now - at < (flapping?.quietMs ?? clearMs)) {
      tracked.push(one);
      continue;
    }
    if (one.inTimeline) changes.push({ at, change: 'ended', problem: reportedProblem(one, now), planned: one.planned });
    // Flapping that has ended counts as one episode, so that the next single outage is reported normally.
    if (flapping) history[id] = (history[id] ?? []).filter((episode) => episode.at < flapping.since);
    if (canFlap(one, at)) record(id, flapping ? (one.returnedAt ?? one.since) : one.since, at, Boolean(flapping));
  }
  return { tracked, history, changes };
}

function asPresent(
  was: TrackedProblem | undefined,
  problem: Problem,
  plannedSeconds: number,
  now: number,
): TrackedProblem {
  const suppressed = plannedSeconds > 0 && now - (was?.since ?? now) < plannedSeconds * 1000;
  const explained = problem.kind === 'capability-degraded' && (suppressed || Boolean(problem.explainedBy?.length));
  const one = {
    ...(was ?? { since: now, planned: suppressed, inTimeline: false, alerted: null }),
    ...{ problem, suppressed, absentSince: null, ...(explained && { explainedAt: now }) },
  };
  if (!was || was.absentSince === null) return one;
  const flapping = was.flapping && { ...was.flapping, count: was.flapping.count + 1 };
  return { ...one, flapping, returnedAt: now, returns: (was.returns ?? 0) + 1 };
}

function withFlapping(one: TrackedProblem, earlier: Episode[], now: number): TrackedProblem {
  const { since, returnedAt = since, returns = 0, flapping, problem } = one;
  if (isSustained(earlier, now - returnedAt))
    return { ...one, flapping: undefined, returns: 0, since: flapping ? returnedAt : since };
  if (flapping)
    return { ...one, flapping: { ...flapping, quietMs: Math.max(flapping.quietMs, quietMsOf(earlier, returnedAt)) } };
  if (!canFlap(one, now)) return one;
  return { ...one, flapping: detectFlapping(earlier, { at: since, ms: now - since, returns }, problem.holdSeconds) };
}

function asAbsent(one: TrackedProblem, { undecided, hostsDown, maintenance = [] }: Check, now: number): TrackedProblem {
  const { problem } = one;
  const host = String(problem.values.host);
  // Maintenance mode suppresses a host's problems, but the host's recovery can still be detected.
  const isBack =
    problem.kind === 'host-down' &&
    !undecided.includes('host/') &&
    maintenance.includes(host) &&
    !hostsDown.includes(host);
  const isBetweenOutages = one.flapping !== undefined && one.absentSince !== null && !hostsDown.includes(host);
  // Retain a problem with unknown status only if it was already recorded or alerted.
  const kept =
    (one.inTimeline || one.alerted !== null) && isUndecided(problem.id, undecided) && !isBack && !isBetweenOutages;
  const suppressed = one.suppressed || maintenance.includes(host);
  return { ...one, suppressed, absentSince: kept ? null : (one.absentSince ?? now) };
}
