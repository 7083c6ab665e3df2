import { randomUUID } from 'node:crypto';
import type { IncidentAlert } from '@/lib/alerts/alert';
import type { Health } from '@/lib/cluster/health/health';
import { availability } from '@/lib/cluster/health/problem';
import type { Planned } from './planned';
import {
  clearMs,
  isConsequence,
  isHeld,
  recoveryMs,
  reportedProblem,
  type TrackedProblem,
  trackProblems,
} from './track-problems';
import { alignWithClock, type Incident, type Tracking } from './tracking';
import { afterMessage, componentPrefix, type LastMessage, type Levels, level, levelOf, nextUpdate } from './updates';

export const emptyTracking: Tracking = { tracked: [], incidents: [] };

type Check = Pick<
  Health,
  'state' | 'working' | 'next' | 'problems' | 'undecided' | 'applications' | 'hostsDown' | 'maintenance'
>;

export type TrackingContext = Pick<IncidentAlert, 'cluster' | 'run'> & {
  now: number;
  /** How far the clock was set since the previous check. */
  clockStepMs?: number;
  planned: Planned;
  /**
   * While muted, problems are tracked and raise alerts later if they persist. Recoveries of already reported incidents
   * are still sent.
   */
  muted: boolean;
};

/** Caps the problems stored for the resolved message of a long-running incident, such as full disks. */
const mostRemembered = 50;
/** How long the end of an outage waits for applications to start, so that one message can report both. */
const startingMs = 90_000;

/** Applies one health check. Returns the next state, the timeline changes and the alerts to send. */
export function track(stored: Tracking, health: Check, moment: TrackingContext) {
  const before = alignWithClock(stored, moment.now, moment.clockStepMs);
  const { tracked, history, changes } = trackProblems(before, health, moment.planned, moment.now);
  const topics = new Set([...before.incidents, ...health.problems].map(({ topic }) => topic));
  const steps = [...topics].map((topic) => {
    const open = before.incidents.find((incident) => incident.topic === topic);
    const last = open && (open.last ?? lastMessageOf(open, before.tracked));
    const told = last?.levels ?? {};
    const own = tracked.filter(
      ({ problem, suppressed, flapping, absentSince }) =>
        problem.topic === topic && (problem.id in told || !(suppressed || (flapping && absentSince !== null))),
    );
    // Starting planned work doesn't resolve a problem that was already reported as a root cause.
    if (!open || own.some(({ problem, suppressed }) => !suppressed || told[problem.id] !== level.consequence))
      return advance(topic, open && { ...open, last, endedAt: undefined }, own, health, moment);
    const ends = changes.filter(({ change, problem }) => change === 'ended' && problem.topic === topic);
    const endedAt = open.endedAt ?? (ends.length > 0 ? Math.max(...ends.map(({ at }) => at)) : moment.now);
    const flapped = ends.map(({ problem }) => problem).filter(({ flapping }) => flapping);
    const problems = open.problems.map((problem) => flapped.find(({ id }) => id === problem.id) ?? problem);
    return resolve({ ...open, problems, endedAt }, health, moment);
  });
  const incidents = steps.flatMap(({ incident }) => incident ?? []);
  const idle = tracked.length + incidents.length + Object.keys(history).length === 0;
  const tracking: Tracking = idle ? emptyTracking : { tracked, incidents, history, checkedAt: moment.now };
  return { tracking, changes, alerts: steps.flatMap(({ alert }) => alert ?? []) };
}

type Step = { incident?: Incident; alert?: IncidentAlert };

function advance(
  topic: string,
  open: Incident | undefined,
  own: TrackedProblem[],
  health: Check,
  moment: TrackingContext,
): Step {
  const { now } = moment;
  const told = open?.last?.levels ?? {};
  const isPresent = ({ problem }: TrackedProblem) => health.problems.includes(problem);
  const levelsOf = (some: TrackedProblem[]): Levels =>
    Object.fromEntries(
      some.map((each) => {
        const unchanged = !isPresent(each) || each.suppressed || isConsequence(each, now);
        return [each.problem.id, unchanged ? (told[each.problem.id] ?? level.consequence) : levelOf(each.problem)];
      }),
    );
  const listed = own.filter(({ absentSince, flapping }) => absentSince === null || flapping);
  const flapping = listed.filter((each) => each.flapping).map(({ problem }) => problem.id);
  const causes = listed.filter((each) => isHeld(each, now) && (told[each.problem.id] || !isConsequence(each, now)));
  const due = causes.filter((each) => isPresent(each) && !each.suppressed).map(({ problem }) => problem.id);
  const { applications, levels: components } = applicationsOf(topic, listed, told, health);
  const levelsWith = (some: TrackedProblem[]) =>
    withRecurringEffects({ ...levelsOf(some), ...components }, told, flapping);

  const present = {
    levels: levelsWith(own),
    due: [...due, ...Object.keys(components)],
    known: open?.problems.map(({ id }) => id) ?? [],
    flapping,
    hovers: topic !== availability,
  };
  const { last, event, recovered } = open?.last
    ? nextUpdate(open.last, present, now)
    : { last: undefined, recovered: false, event: due.length > 0 ? ('opened' as const) : null };
  // Send no update if the incident is about to resolve, or there is no data yet after startup.
  const waits =
    (recovered ? listed : causes).length === 0 ||
    (due.length === 0 && (event === 'reminder' || (health.state === 'unknown' && !recovered)));
  if (!event || waits || moment.muted) return { incident: open && { ...open, last } };

  // Confirmed problems first, then critical ones, then new ones.
  const order = (each: TrackedProblem) =>
    (isPresent(each) ? 0 : 4) + (each.problem.severity === 'critical' ? 0 : 2) + (each.problem.id in told ? 1 : 0);
  const problems = listed.toSorted((a, b) => order(a) - order(b)).map((each) => reportedProblem(each, now));
  for (const each of listed) each.alerted = each.problem.severity;
  const former = open?.problems ?? [];
  const incident: Incident = {
    ...(open ?? {
      incident: randomUUID(),
      topic,
      since: Math.min(...listed.map((each) => each.flapping?.since ?? each.since)),
    }),
    severity: [open, ...problems].some((each) => each?.severity === 'critical') ? 'critical' : 'warning',
    problems: [...former, ...problems.filter(({ id }) => !present.known.includes(id))].slice(0, mostRemembered),
    last: afterMessage(last, levelsWith(listed), flapping, now),
  };
  // Don't report a degraded capability as recovered if it is now down.
  const remaining = [...problems, ...health.problems].flatMap(({ id }) => [id, id.replace(/^down\//, 'degraded/')]);
  const ended = former.filter(({ id }) => id in told && !remaining.includes(id));
  const unconfirmed = listed.filter((each) => !isPresent(each)).map(({ problem }) => problem.id);
  return {
    incident,
    alert: { ...headOf(incident, health, moment), event, problems, ended, unconfirmed, applications },
  };
}

/** Applications and replicas come and go with a flapping outage. If it is the only outage, that isn't an improvement. */
function withRecurringEffects(levels: Levels, told: Levels, flapping: string[]): Levels {
  const outages = Object.entries({ ...told, ...levels }).filter(([, each]) => each === level.critical);
  if (outages.length === 0 || outages.some(([id]) => !flapping.includes(id))) return levels;
  const effects = Object.entries(told).filter(
    ([id, was]) => was === level.consequence || id.startsWith(componentPrefix),
  );
  return { ...levels, ...Object.fromEntries(effects.map(([id, was]) => [id, Math.max(was, levels[id] ?? 0)])) };
}

function resolve(open: Incident & { endedAt: number }, health: Check, moment: TrackingContext): Step {
  const { now } = moment;
  const told = open.last?.levels ?? {};
  const { applications, levels } = applicationsOf(open.topic, [], told, health);
  if (applications?.affected.length && now - open.endedAt < recoveryMs) {
    const unreported = open.problems.filter(({ id }) => told[id]);
    const firstEnd = Math.min(open.endedAt, (open.last?.betterSince ?? now) - clearMs);
    if (unreported.length === 0 || now - firstEnd < startingMs || moment.muted) return { incident: open };
    return {
      incident: { ...open, last: afterMessage(open.last, levels, [], now) },
      alert: { ...headOf(open, health, moment), event: 'improved', problems: [], ended: unreported, applications },
    };
  }
  const ended = open.problems.filter(({ id }) => !health.problems.some((problem) => problem.id === id));
  const problems = ended.length > 0 ? ended : open.problems;
  return { alert: { ...headOf(open, health, moment), event: 'resolved', at: open.endedAt, problems, applications } };
}

function headOf(
  { incident, topic, severity, since }: Incident,
  { state, working, next }: Check,
  moment: TrackingContext,
) {
  return {
    incident,
    topic,
    severity,
    since,
    state,
    working,
    next,
    cluster: moment.cluster,
    run: moment.run,
    at: moment.now,
  };
}

/**
 * Returns the components affected by an incident. Components that crash on a healthy host are counted but not listed. A
 * listed component stays listed until it runs again, because its pod may be pending or starting on another host.
 */
function applicationsOf(
  topic: string,
  listed: TrackedProblem[],
  told: Levels,
  { applications }: Check,
): Pick<IncidentAlert, 'applications'> & { levels: Levels } {
  if (topic !== availability) return { levels: {} };
  if (!applications) {
    const levels = Object.fromEntries(Object.entries(told).filter(([id]) => id.startsWith(componentPrefix)));
    return { applications: null, levels };
  }
  const lost = listed.flatMap(({ problem, suppressed, absentSince }) =>
    problem.kind === 'host-down' && !suppressed && absentSince === null ? [problem.values.host] : [],
  );
  const storage = listed.find(({ problem }) => problem.id === 'down/storage-io')?.problem.capability?.detail.values;
  const faulted = storage?.claims ? new Set(String(storage.claims).split(' ')) : null;
  const withoutVolume = applications.affected
    .filter(({ claims = [] }) => storage && (!faulted || claims.some((claim) => faulted.has(claim))))
    .map(({ id }) => id);
  const affected = applications.affected.filter(
    ({ id, hosts, blockedBy }) =>
      withoutVolume.some((each) => each === id || each === blockedBy?.id) ||
      componentPrefix + id in told ||
      hosts.some((host) => lost.includes(host)),
  );
  const levels = affected.map(({ id, state }) => [componentPrefix + id, level.warning + Number(state === 'down')]);
  return {
    applications: { affected, others: applications.total - affected.length },
    levels: Object.fromEntries(levels),
  };
}

/** Reconstructs the last message of an incident that an earlier release stored. */
function lastMessageOf({ topic, since, problems }: Incident, tracked: TrackedProblem[]): LastMessage {
  const alerted = tracked.flatMap(({ problem, alerted }) =>
    alerted && problem.topic === topic ? [{ ...problem, severity: alerted }] : [],
  );
  const levels = Object.fromEntries([...problems, ...alerted].map((problem) => [problem.id, levelOf(problem)]));
  return { at: since, levels, updates: 0 };
}
