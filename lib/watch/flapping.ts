/** One past occurrence of a problem: its start and duration. `flapped` marks the end of a period of flapping. */
export type Episode = { at: number; ms: number; flapped?: true };
/** Recent episodes by problem ID, oldest first. */
export type History = Record<string, Episode[]>;

export type Flapping = {
  /** The start of the first occurrence in `count`. */
  since: number;
  count: number;
  /** How long the problem must be absent to end. */
  quietMs: number;
};

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const historyMs = 6 * hourMs;
const mostEpisodes = 60;
/** A problem that occurs this often is flapping. */
const thresholds = [
  { count: 3, withinMs: hourMs },
  { count: 4, withinMs: historyMs },
];
const quietLimits = { shortest: 30 * minuteMs, longest: 3 * hourMs };
/** One failover can be interrupted a few times, so returns within an episode have a higher threshold. */
const flappingReturns = 10;

export const recentHistory = (history: History, now: number): History =>
  Object.fromEntries(
    Object.entries(history)
      .map(([id, all]) => [id, all.filter(({ at }) => now - at <= historyMs).slice(-mostEpisodes)] as const)
      .filter(([, episodes]) => episodes.length > 0),
  );

const hasFlapped = (episodes: Episode[]): boolean => episodes.some(({ flapped }) => flapped);

/**
 * Two periods, so that a slow cycle doesn't resolve between its outages. Flapping that returns after its end has no
 * regular period, and gets the longest time.
 */
export const quietMsOf = (earlier: Episode[], start: number): number =>
  hasFlapped(earlier)
    ? quietLimits.longest
    : Math.min(Math.max(start - (earlier.at(-2)?.at ?? start), quietLimits.shortest), quietLimits.longest);

/** Durations add up towards the problem's hold, so that outages too short to alert singly are reported. */
export function detectFlapping(
  earlier: Episode[],
  current: Episode & { returns: number },
  holdSeconds: number,
): Flapping | undefined {
  for (const { count, withinMs } of thresholds) {
    const episodes = [...earlier.filter(({ at }) => current.at - at <= withinMs), current];
    const relapsed = hasFlapped(episodes.slice(0, -2));
    const frequent = episodes.length >= count || relapsed || current.returns >= flappingReturns;
    if (!frequent || episodes.reduce((sum, { ms }) => sum + ms, 0) < holdSeconds * 1000) continue;
    const since = Math.min(...episodes.map(({ at }) => at));
    return { since, count: episodes.length + current.returns, quietMs: quietMsOf(earlier, current.at) };
  }
  return undefined;
}

/** An outage much longer than the earlier ones is no longer flapping, and must not be hidden by it. */
export const isSustained = (earlier: Episode[], durationMs: number): boolean =>
  durationMs > Math.max(5 * minuteMs, ...earlier.map(({ ms }) => 2 * ms));
