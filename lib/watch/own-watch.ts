import { hostname } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import { enqueue } from '@/lib/alerts/outbox';
import { db } from '@/lib/store/db';
import { type SlipwayHealth, slipwayHealthProblems } from './own-health';
import { storable } from './storable';
import { emptyTracking, type TrackingContext, track } from './track';
import type { Tracking } from './tracking';

/** Tracks incidents of Slipway itself, and queues their alerts. */
export async function watchSlipway(
  own: SlipwayHealth,
  round: Pick<TrackingContext, 'muted' | 'now' | 'clockStepMs'>,
): Promise<void> {
  const before = ((await db().slipwayHealth.findFirst())?.tracking as Tracking | undefined) ?? emptyTracking;
  const found = slipwayHealthProblems(own, round.now);
  const state = found.problems.length > 0 ? 'warning' : 'healthy';
  const moment = { ...round, planned: {}, cluster: { id: '', name: hostname() } };
  const { tracking, alerts } = storable(
    track(before, { ...found, state, working: [], hostsDown: [], next: null, applications: null }, moment),
  );
  if (isDeepStrictEqual(tracking, before)) return;
  await db().$transaction(async (transaction) => {
    await transaction.slipwayHealth.upsert({ where: { id: 1 }, create: { id: 1, tracking }, update: { tracking } });
    await enqueue(transaction, alerts);
  });
}
