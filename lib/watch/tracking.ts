import type { IncidentAlert } from '@/lib/alerts/alert';
import type { History } from './flapping';
import type { TrackedProblem } from './track-problems';
import type { LastMessage } from './updates';

/** opened ──▶ worsened, improved or reminder … ──last problem ends──▶ resolved */
export type Incident = Pick<IncidentAlert, 'incident' | 'topic' | 'severity' | 'since' | 'problems'> & {
  /** Absent in incidents that earlier releases stored. */
  last?: LastMessage;
  /** The time that the incident's last problem ended. Set while the affected applications are still starting. */
  endedAt?: number;
};

/** The stored state of alerting. Earlier releases stored neither `history` nor `checkedAt`. */
export type Tracking = { tracked: TrackedProblem[]; incidents: Incident[]; history?: History; checkedAt?: number };

/**
 * Moves all times by a step of the clock, which preserves durations. A step back is also recognized without `stepMs`,
 * as after a restart.
 */
export function alignWithClock(tracking: Tracking, now: number, stepMs = 0): Tracking {
  const { tracked, incidents, history = {} } = tracking;
  const checkedAt =
    tracking.checkedAt ??
    Math.max(
      ...tracked.map(({ since, absentSince }) => absentSince ?? since),
      ...incidents.map(({ since, last, endedAt }) => endedAt ?? last?.at ?? since),
    );
  const shiftMs = Math.min(stepMs, now - checkedAt);
  if (shiftMs === 0) return tracking;
  function shift<T extends object>(value: T, ...times: (keyof T)[]): T {
    const present = times.filter((key) => typeof value[key] === 'number');
    return { ...value, ...Object.fromEntries(present.map((key) => [key, Number(value[key]) + shiftMs])) };
  }
  return {
    tracked: tracked.map((one) => ({
      ...shift(one, 'since', 'absentSince', 'explainedAt', 'returnedAt'),
      flapping: one.flapping && shift(one.flapping, 'since'),
    })),
    incidents: incidents.map((one) => ({
      ...shift(one, 'since', 'endedAt'),
      last: one.last && shift(one.last, 'at', 'worseSince', 'betterSince', 'revertedAt'),
    })),
    history: Object.fromEntries(Object.entries(history).map(([id, all]) => [id, all.map((one) => shift(one, 'at'))])),
  };
}
