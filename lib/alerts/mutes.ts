import { db } from '@/lib/store/db';

export const allClusters = 'all';
export const longestMuteMinutes = 7 * 24 * 60;

/** End times of active mutes in milliseconds since the epoch, by plan ID or `allClusters`. */
export type Mutes = Record<string, number>;

export async function readMutes(now = Date.now()): Promise<Mutes> {
  const rows = await db().alertMute.findMany({ where: { until: { gt: new Date(now) } } });
  return Object.fromEntries(rows.map(({ scope, until }) => [scope, until.getTime()]));
}

export const mutedUntil = (mutes: Mutes, planId: string): number | null =>
  Math.max(mutes[planId] ?? 0, mutes[allClusters] ?? 0) || null;

/** Mutes alerts until the given time. A time in the past unmutes them. */
export async function setMute(scope: string, until: Date): Promise<void> {
  await db().alertMute.upsert({ where: { scope }, create: { scope, until }, update: { until } });
}

/** Call this when the clock was set back, which would otherwise extend mutes and revive expired ones. */
export async function shortenMutes(ms: number): Promise<void> {
  for (const { scope, until } of await db().alertMute.findMany()) await setMute(scope, new Date(until.getTime() - ms));
}
