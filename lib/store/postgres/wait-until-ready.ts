import { setTimeout as wait } from 'node:timers/promises';
import { Client } from 'pg';
import { log } from '@/lib/log/log';
import { StoreError } from '../store-error';
import { assertDiskSpace } from './disk-space';
import { readPostmaster } from './postmaster-pid';

export type DatabaseUrlBuilder = (port: number, database: string) => string;
export type ReadyServer = { port: number; pid: number };

const reportMs = 10_000;

/**
 * Waits until this folder's server accepts connections. Returns null if `alive` returns false or the server doesn't
 * respond for `patience` milliseconds.
 * @throws StoreError `not-ours` if it rejects the password, `disk-full` if it lacks the space to recover.
 */
export async function waitUntilReady(
  urlOf: DatabaseUrlBuilder,
  folder: string,
  patience: number,
  alive: () => boolean,
): Promise<ReadyServer | null> {
  let deadline = performance.now() + patience;
  let reportAt = performance.now() + reportMs;
  while (performance.now() < deadline && alive()) {
    const found = readPostmaster(folder);
    if (found.state === 'running' && found.port) {
      const code = await knock(urlOf(found.port, 'postgres'));
      if (code === null) return { port: found.port, pid: found.pid };
      if (code === '28P01') {
        throw new StoreError(
          'not-ours',
          `A PostgreSQL server is running on ${folder}, and its password doesn't match the password file. Stop it (kill -INT ${found.pid}) and start again.`,
        );
      }
      // "The database system is starting up": recovery can be slow, and stopping the server would only restart it.
      // A server that is stuck in its shutdown sends the same code.
      if (code === '57P03' && !found.stopping) deadline = performance.now() + patience;
    }
    if (performance.now() >= reportAt) {
      // On a full disk, recovery fails and restarts forever.
      await assertDiskSpace(folder);
      const stopping = found.state === 'running' && found.stopping;
      log('info', 'store', `waiting for PostgreSQL to ${stopping ? 'shut down' : 'start or recover'}`, { folder });
      reportAt = performance.now() + reportMs;
    }
    await wait(50);
  }
  return null;
}

/** Tries to connect. Returns null on success, otherwise the error code. */
async function knock(url: string): Promise<string | null> {
  const client = new Client({ connectionString: url, connectionTimeoutMillis: 3000 });
  client.on('error', () => {});
  try {
    await client.connect();
    return null;
  } catch (error) {
    return (error as { code?: string }).code ?? 'unknown';
  } finally {
    await client.end().catch(() => {});
  }
}

/** @throws StoreError `not-ours` if the server on this port uses a different data folder. */
export async function runningVersion(url: string, folder: string): Promise<string> {
  const client = new Client({ connectionString: url });
  await client.connect();
  try {
    const { rows } = await client.query<{ version: string; folder: string }>(
      `SELECT current_setting('server_version') AS version, current_setting('data_directory') AS folder`,
    );
    if (rows[0]?.folder !== folder) {
      throw new StoreError(
        'not-ours',
        `Found a PostgreSQL server on ${rows[0]?.folder}, expected the one on ${folder}.`,
      );
    }
    return rows[0].version;
  } finally {
    await client.end();
  }
}
