import { db } from '@/lib/store/db';
import type { Change } from './track-problems';

/**
 * `at` is in milliseconds since the epoch. `planned` is true if the problem was initially attributed to planned work.
 */
export type TimelineEntry = Change & { id: number };

/** Lists the start and end events of problems, newest first. @param before ID of the previous page's last entry */
export async function timelineOf(
  planId: string,
  { before, limit = 50 }: { before?: number | undefined; limit?: number } = {},
): Promise<TimelineEntry[]> {
  const rows = await db().healthEvent.findMany({
    where: { planId },
    orderBy: [{ at: 'desc' }, { id: 'desc' }],
    take: limit,
    ...(before !== undefined && { cursor: { id: before }, skip: 1 }),
  });
  return rows.map(
    ({ id, at, change, problem, planned }) => ({ id, at: at.getTime(), change, problem, planned }) as TimelineEntry,
  );
}

const dayMs = 86_400_000;

/** Retains the timeline for a year, and alert deliveries for 30 days. */
export async function pruneHistory(now: number): Promise<void> {
  const before = (days: number) => ({ lt: new Date(now - days * dayMs) });
  await db().healthEvent.deleteMany({ where: { at: before(366) } });
  await db().alertDelivery.deleteMany({ where: { createdAt: before(30), state: { not: 'pending' } } });
  await db().alertMute.deleteMany({ where: { until: before(0) } });
}
