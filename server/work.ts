import { setTimeout as wait } from 'node:timers/promises';
import { startOutbox } from '@/lib/alerts/outbox';
import { startBackups } from '@/lib/backups/worker';
import { startRevoker } from '@/lib/kubeconfigs/revoke';
import { log, logUnexpected } from '@/lib/log/log';
import { startSchedules } from '@/lib/operations/schedules/schedules';
import { startPreflightWorker } from '@/lib/preflight/work';
import { startRetention } from '@/lib/runs/retention';
import { startWorker } from '@/lib/runs/worker/worker';
import { pool } from '@/lib/store/pool';
import { transferStep } from '@/lib/transfers/transfer-step';
import { startWatch } from '@/lib/watch/watch';

/** Interval between attempts to resume while the database is unavailable. */
const retryMs = 1_000;

/** Workers start in this order and stop in reverse. */
export const workers = [
  'runs',
  'preflights',
  'backups',
  'retention',
  'schedules',
  'alerts',
  'watch',
  'kubeconfigs',
] as const;
type Name = (typeof workers)[number];

const starting: Record<Name, () => Promise<{ stop: () => Promise<unknown> }>> = {
  runs: () =>
    startWorker(
      {
        transfer: transferStep,
        // Loaded lazily: the Kubernetes client costs 80 MB of memory and a second of CPU time.
        watchCluster: async (watch) =>
          (await import('@/lib/cluster/watch-cluster-over-ssh')).watchClusterOverSsh(watch),
        predict: async (...asked) => (await import('@/lib/operations/drill/predict-now')).predictNow(...asked),
      },
      (error) => logUnexpected('runs', 'driver', error),
    ),
  preflights: () =>
    startPreflightWorker({
      // Imported on the first preflight, because the Kubernetes client uses 80 MB of memory.
      clusterOf: async (...plan) => (await import('@/lib/cluster/cluster-of-plan')).clusterOf(...plan),
    }),
  backups: startBackups,
  retention: startRetention,
  schedules: startSchedules,
  alerts: async () => startOutbox(),
  watch: async () => startWatch(),
  kubeconfigs: async () => startRevoker(),
};

/** Controls the background workers for runs, preflights, backups, cluster monitoring and alerts. */
type Work = {
  /** Stops this process's background database writes until `resume`. */
  pause: () => Promise<void>;
  /** Restarts the workers once the database is available. */
  resume: () => Promise<void>;
  /** Stops a worker permanently. */
  stop: (name: Name) => Promise<void>;
};

export async function startWork(): Promise<Work> {
  const stops = new Map<Name, () => Promise<unknown>>();
  let over = false;
  const start = async () => {
    for (const name of workers) if (!stops.has(name)) stops.set(name, (await starting[name]()).stop);
  };
  const end = async (name: Name) => {
    const stop = stops.get(name);
    stops.delete(name);
    await stop?.();
  };
  const pause = async () => {
    for (const name of workers.toReversed()) await end(name);
  };
  await start().catch(async (error) => {
    await pause();
    throw error;
  });
  return {
    pause,
    resume: async () => {
      while (!over) {
        try {
          await pool().query('SELECT 1');
          await start();
          if (over) await pause();
          return;
        } catch (error) {
          log('warn', 'server', 'background work can’t resume yet', { error: (error as Error).message });
          await wait(retryMs, undefined, { ref: false });
        }
      }
    },
    stop: async (name) => {
      over = true;
      await end(name);
    },
  };
}
