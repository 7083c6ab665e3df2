import type { Problem } from '@/lib/cluster/health/problem';

/** Severity level of each problem or application component, keyed by ID. Higher is worse. */
export type Levels = Record<string, number>;
/**
 * A `consequence` is redundancy lost through a host failure. It is listed in notifications but doesn't trigger them.
 */
export const level = { consequence: 0, warning: 1, critical: 10_000 };

export const componentPrefix = 'component:';

export function levelOf({ severity, capability }: Problem): number {
  if (severity === 'critical') return level.critical;
  const { votes, ready = votes, of } = capability?.detail.values ?? {};
  return level.warning + Math.max(0, Number(of) - Number(ready) || 0);
}

/** The content of an incident's last notification, and the time since which the cluster state has differed from it. */
export type LastMessage = {
  at: number;
  levels: Levels;
  /** The number of updates since the last quiet period. Each update increases the delay before the next. */
  updates: number;
  worseSince?: number;
  betterSince?: number;
  /** The last time that an improvement ended before it was reported. The state wasn't quiet until then. */
  revertedAt?: number;
  /** The IDs that were reported as flapping. */
  flapping?: string[];
  /** How often the recovery of each application component was reported. */
  recoveries?: Record<string, number>;
};

const minuteMs = 60_000;
const quietMs = 120 * minuteMs;
const reminderMs = 24 * 60 * minuteMs;
/** After this many updates, a limit that becomes critical again is throttled in the same way as a warning. */
const hoveringUpdates = 6;
/** Collects simultaneous recoveries. With polling and `clearMs`, the end of an outage is sent within two minutes. */
const endMinutes = 0.75;
/** Further recoveries of a component are throttled, because it is probably in a crash loop. */
const promptRecoveries = 2;

const recentUpdates = ({ at, revertedAt = at, updates }: LastMessage, now: number): number =>
  now - revertedAt < quietMs ? updates : 0;

type Present = {
  levels: Levels;
  /** The IDs in `levels` that may raise an alert. */
  due: string[];
  /** The IDs that any message of the incident has listed. */
  known: string[];
  flapping: string[];
  /** Whether the topic is about disks or other limits, which often hover around a threshold. */
  hovers: boolean;
};

/** Compares the current state with the last notification to determine whether an update is due. */
export function nextUpdate(before: LastMessage, { levels, due, known, flapping, hovers }: Present, now: number) {
  const told = before.levels;
  const worse = due.filter((id) => (levels[id] ?? 0) > (told[id] ?? 0));
  const better = Object.entries(told).filter(
    ([id, was]) => levels[id] !== level.consequence && (levels[id] ?? -1) < was,
  );
  const last: LastMessage = {
    ...before,
    worseSince: worse.length > 0 ? (before.worseSince ?? now) : undefined,
    betterSince: better.length > 0 ? (before.betterSince ?? now) : undefined,
    revertedAt: better.length === 0 && before.betterSince !== undefined ? now : before.revertedAt,
  };
  const updates = recentUpdates(last, now);
  const lasted = (since: number | undefined, minutes: number) =>
    since !== undefined && now - since >= minutes * minuteMs;
  const outages = worse.filter((id) => levels[id] === level.critical);
  const recovered = better.some(([id, was]) =>
    id.startsWith(componentPrefix)
      ? (last.recoveries?.[id] ?? 0) < promptRecoveries
      : !(id in levels) && was >= (hovers ? level.critical : level.warning),
  );
  const changedPattern = due.some((id) => id in told && flapping.includes(id) !== (last.flapping ?? []).includes(id));
  const changed =
    changedPattern ||
    outages.some((id) => !hovers || updates < hoveringUpdates || !known.includes(id)) ||
    worse.some((id) => flapping.includes(id) && !told[id]) ||
    (lasted(last.worseSince, 0.5) && lasted(last.at, Math.min(2 ** updates, 15))) ||
    lasted(last.betterSince, recovered ? endMinutes : Math.min((hovers ? 10 : 1) * 2 ** updates, 30));
  if (!changed) return { last, recovered: false, event: now - last.at >= reminderMs ? ('reminder' as const) : null };
  const improved = worse.length === 0 || (outages.length === 0 && better.some(([, was]) => was === level.critical));
  return { last, recovered, event: improved && !changedPattern ? ('improved' as const) : ('worsened' as const) };
}

/** Records a notification that is being sent. */
export function afterMessage(
  before: LastMessage | undefined,
  levels: Levels,
  flapping: string[],
  now: number,
): LastMessage {
  const updates = before ? recentUpdates(before, now) + 1 : 0;
  // A component that a new outage stops isn't in a crash loop.
  const newOutage = Object.keys(levels).some((id) => levels[id] === level.critical && !before?.levels[id]);
  const recoveries = updates > 1 && !newOutage ? { ...before?.recoveries } : {};
  for (const [id, was] of Object.entries(before?.levels ?? {}))
    if (id.startsWith(componentPrefix) && (levels[id] ?? 0) < was) recoveries[id] = (recoveries[id] ?? 0) + 1;
  return { at: now, levels, updates, flapping, recoveries };
}
