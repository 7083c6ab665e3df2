import { databaseUrl } from '@/lib/store/database-url';
import { pool } from '@/lib/store/pool';
import { seal, unseal } from '@/lib/store/seal';
import { defaultLimits, type Engine } from '../engine';
import { openSshHosts } from '../ports/ssh-hosts';
import { storeDownloads } from '../ports/store-downloads';
import { queue, stopQueue } from './queue';
import { startRunQueueWorker, type Worker } from './work-queue';

const place = globalThis as typeof globalThis & { slipwayWorker?: Promise<Worker> };

/**
 * Executes runs in this process until stopped, and immediately takes over runs of dead processes. `onError` is called
 * if a driver fails; its run is requeued.
 */
export async function startWorker(
  ports: Pick<Engine, 'transfer' | 'watchCluster' | 'predict'>,
  onError?: (error: unknown) => void,
): Promise<{ stop: () => Promise<void> }> {
  const url = databaseUrl();
  const engine: Engine = {
    pool: pool(),
    seal: (text) => seal(text),
    unseal: (sealed) => unseal(sealed),
    openHosts: openSshHosts,
    downloads: storeDownloads(pool()),
    ...ports,
    limits: defaultLimits,
  };
  place.slipwayWorker ??= queue(url).then((boss) => startRunQueueWorker({ boss, url, engine, onError }));
  await place.slipwayWorker;
  return { stop: stopWorker };
}

/** Stops this process's worker and waits for it to finish. The next driver resumes its runs. */
async function stopWorker(): Promise<void> {
  const working = place.slipwayWorker;
  place.slipwayWorker = undefined;
  await (await working)?.stop();
  await stopQueue();
}
