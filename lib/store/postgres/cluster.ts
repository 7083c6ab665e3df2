import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Client } from 'pg';
import { log } from '@/lib/log/log';
import { StoreError } from '../store-error';
import { acquireInstanceLock, type InstanceLock } from './console-lock';
import type { DataDirectory } from './data-directory';
import { assertDiskSpace } from './disk-space';
import { stopPostgresServer } from './end-server';
import { freePort } from './free-port';
import { initialise, postgresVersion } from './initialise';
import { launch, logFile, logTail } from './launch';
import { readPostmaster, releaseReusedPid } from './postmaster-pid';
import { processAlive } from './process-alive';
import { type DatabaseUrlBuilder, type ReadyServer, runningVersion, waitUntilReady } from './wait-until-ready';

/**
 * The embedded PostgreSQL, which Slipway initializes, starts and stops. It uses system or conda-forge binaries
 * (`programs`). State transitions:
 *
 * - none, stale, reused ──spawn──▶ running ──SIGINT──▶ none
 * - running, responsive ──adopt──▶ running (left by a killed Slipway process)
 * - running, unresponsive ──SIGINT, then SIGQUIT──▶ none or stale
 */
export type Cluster = {
  /** Connection string for the `slipway` database, including the password. */
  url: string;
  pid: number;
  tookOver: boolean;
  /** Resolves if the server or the data lock is lost without a call to `stop`. */
  failed: Promise<string>;
  /** Fast shutdown: disconnects sessions without data loss. False if still running after `patience` milliseconds. */
  stop: (patience?: number) => Promise<boolean>;
};

export type ClusterOptions = {
  /** Additional PostgreSQL settings, such as `fsync=off` for tests. */
  settings?: string[];
  /** Milliseconds that a running server may refuse connections before it is stopped. */
  silencePatience?: number;
  /** Milliseconds to wait for another Slipway instance to release the lock. */
  lockPatience?: number;
};

/**
 * Backends of a killed server exit on their own, but slowly on a busy machine. PostgreSQL refuses to start while one is
 * attached to the old shared memory.
 */
const orphanPatience = 60_000;

/**
 * A service manager may signal Slipway and PostgreSQL simultaneously. Allow time for Slipway's graceful shutdown before
 * reporting PostgreSQL's exit as a failure.
 */
const ownEndPatience = 15_000;

/** @throws StoreError `in-use`, `not-ours`, `wrong-version`, `did-not-start`, `disk-full` */
export async function openCluster(directory: DataDirectory, options: ClusterOptions = {}): Promise<Cluster> {
  const password = await initialise(directory);
  const folder = path.join(directory.folder, 'data');
  const urlOf: DatabaseUrlBuilder = (port, database) =>
    `postgresql://slipway:${password}@127.0.0.1:${port}/${database}`;

  const orphansGone = Date.now() + orphanPatience;
  for (let attempt = 1; ; attempt++) {
    const found = readPostmaster(folder);
    if (found.state === 'running') {
      const { pid } = found;
      const answer = await waitUntilReady(urlOf, folder, options.silencePatience ?? 15_000, () => processAlive(pid));
      if (answer) {
        const url = urlOf(answer.port, 'postgres');
        const lock = await acquireInstanceLock(url, options.lockPatience ?? 3000);
        if ((await runningVersion(url, folder)) === (await postgresVersion(directory))) {
          return ready(directory, urlOf, answer, lock, true);
        }
        await lock.release();
      }
      log('info', 'store', 'restarting a leftover PostgreSQL server', { pid });
      // Its fast shutdown is stuck, so don't wait for another one.
      if (found.stopping && processAlive(pid)) process.kill(pid, 'SIGQUIT');
      if (!(await stopPostgresServer(pid, 20_000, true))) {
        throw new StoreError(
          'did-not-start',
          `The PostgreSQL server for ${folder} (process ${pid}) doesn't respond and doesn't stop. Kill it (kill -KILL ${pid}; no saved data is lost) and start again.`,
        );
      }
      continue;
    }
    if (found.state === 'reused') releaseReusedPid(folder);
    const port = await freePort();
    const started = await launch(directory, port, options.settings ?? []);
    const answer = await waitUntilReady(urlOf, folder, 60_000, () => processAlive(started));
    if (answer?.pid === started) {
      const lock = await acquireInstanceLock(urlOf(port, 'postgres'), options.lockPatience ?? 3000);
      return ready(directory, urlOf, answer, lock, false);
    }
    if (Date.now() < orphansGone && (await logTail(directory)).includes('is still in use')) {
      await wait(500);
      attempt--;
      continue;
    }
    // Another instance may have started it concurrently, or another program took the port.
    if (attempt >= 3) {
      await assertDiskSpace(folder);
      throw new StoreError(
        'did-not-start',
        `PostgreSQL did not start. The end of ${logFile(directory)}:\n${await logTail(directory)}`,
      );
    }
  }
}

async function ready(
  directory: DataDirectory,
  urlOf: DatabaseUrlBuilder,
  { port, pid }: ReadyServer,
  lock: InstanceLock,
  tookOver: boolean,
): Promise<Cluster> {
  await createDatabase(urlOf(port, 'postgres'));
  let stopping = false;
  const failed = new Promise<string>((resolve) => {
    void lock.lost.then(async (loss) => {
      if (loss === 'told') await wait(ownEndPatience, undefined, { ref: false });
      if (!stopping) resolve(`The connection to the embedded PostgreSQL was lost; see ${logFile(directory)}`);
    });
  });
  const stop = async (patience = 4000) => {
    stopping = true;
    await lock.release().catch(() => {});
    return stopPostgresServer(pid, patience, false);
  };
  return { url: urlOf(port, 'slipway'), pid, tookOver, failed, stop };
}

async function createDatabase(url: string): Promise<void> {
  const client = new Client({ connectionString: url });
  await client.connect();
  try {
    const { rowCount } = await client.query(`SELECT 1 FROM pg_database WHERE datname = 'slipway'`);
    if (!rowCount) await client.query('CREATE DATABASE slipway');
  } finally {
    await client.end();
  }
}
