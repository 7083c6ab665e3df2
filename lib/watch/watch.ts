import { sendHeartbeat } from '@/lib/alerts/heartbeat';
import { allClusters, mutedUntil, readMutes, shortenMutes } from '@/lib/alerts/mutes';
import { clockStepDetector } from '@/lib/clock-steps';
import { startPeriodicTask } from '@/lib/cluster/repeat';
import { log } from '@/lib/log/log';
import { db } from '@/lib/store/db';
import { isPassive } from '@/lib/store/passive';
import { type ClusterOpener, ClusterWatch } from './cluster-watch';
import { activityOf } from './last-runs';
import { readSlipwayHealth } from './own-health';
import { watchSlipway } from './own-watch';
import { pruneHistory } from './timeline';

const roundMs = 5_000;
const ownMs = 60_000;
const pruneMs = 3_600_000;

const openInBackground: ClusterOpener = async (planId) =>
  (await import('@/lib/cluster/open-reader')).openReader(planId, () => {}, true);

/**
 * Monitors all installed clusters. Only one Slipway instance locks the database, so there is one monitor and sender.
 */
export class Watch {
  readonly #open: ClusterOpener;
  readonly #clusters = new Map<string, ClusterWatch>();
  /** The last error by plan, so that a persistent error is logged once. */
  readonly #errors = new Map<string, string>();
  #prunedAt = 0;
  readonly #readOwn: typeof readSlipwayHealth;
  #ownAt = 0;
  #roundAt: number | undefined;

  constructor(open = openInBackground, readOwn = readSlipwayHealth) {
    this.#readOwn = readOwn;
    this.#open = open;
  }

  async round(now = Date.now(), clockStepMs = 0): Promise<void> {
    this.#roundAt ??=
      (await db().clusterHealth.aggregate({ _max: { checkedAt: true } }))._max.checkedAt?.getTime() ?? now;
    if (now < this.#roundAt) await shortenMutes(this.#roundAt - now);
    this.#roundAt = now;
    const [plans, mutes, channels] = await Promise.all([activityOf(), readMutes(now), db().alertChannel.count()]);
    // Mute while nothing can be sent, so that problems alert later if they still exist.
    const silent = channels === 0 || (await isPassive());
    for (const [planId, cluster] of this.#clusters) {
      if (plans.some(({ id }) => id === planId)) continue;
      this.#clusters.delete(planId);
      this.#errors.delete(planId);
      await cluster.stop();
    }
    for (const plan of plans) {
      const cluster = this.#clusters.get(plan.id) ?? new ClusterWatch(this.#open);
      this.#clusters.set(plan.id, cluster);
      try {
        await cluster.look(plan, { muted: silent || mutedUntil(mutes, plan.id) !== null, now, clockStepMs });
        this.#errors.delete(plan.id);
      } catch (error) {
        const { message } = error as Error;
        if (this.#errors.get(plan.id) !== message)
          log('error', 'watch', 'cluster can’t be watched', { cluster: plan.name, error: message });
        this.#errors.set(plan.id, message);
      }
    }
    if (clockStepMs !== 0 || Math.abs(now - this.#ownAt) >= ownMs) {
      this.#ownAt = now;
      await watchSlipway(await this.#readOwn(), { muted: silent || allClusters in mutes, now, clockStepMs });
      // The heartbeat means that every cluster is being watched. A slow receiver must not delay the next round.
      if (this.#errors.size === 0)
        void sendHeartbeat(now).catch(({ message: error }: Error) =>
          log('warn', 'alerts', 'heartbeat interrupted', { error }),
        );
    }
    if (Math.abs(now - this.#prunedAt) < pruneMs) return;
    await pruneHistory(now);
    this.#prunedAt = now;
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#clusters.values()].map((cluster) => cluster.stop()));
  }
}

export function startWatch(): { stop: () => Promise<void> } {
  const watch = new Watch();
  const clockStep = clockStepDetector();
  const stopRounds = startPeriodicTask(roundMs, () => watch.round(Date.now(), clockStep()));
  return {
    stop: async () => {
      await stopRounds();
      await watch.stop();
    },
  };
}
