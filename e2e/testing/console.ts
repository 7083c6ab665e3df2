import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Page } from '@playwright/test';
import { Client } from 'pg';
import { Agent, fetch } from 'undici';
import { freePort } from '@/lib/hosts/testing/free-port';
import { openCluster } from '@/lib/store/postgres/cluster';
import { findDataDirectory } from '@/lib/store/postgres/data-directory';
import { readDatabasePointer } from '@/lib/store/postgres/database-place';

/** A Slipway server started as by `./slipway start`, with its own data folder. */
export type RunningConsole = {
  url: string;
  dataDir: string;
  /** The one-time link printed at the start; '' when an owner exists. */
  ownerLink: string;
  output: () => string;
  pid: () => number;
  /** Sends SIGKILL, so no cleanup runs and PostgreSQL keeps running. */
  kill: () => Promise<void>;
  /** Restarts the server with the same data and port. */
  restart: () => Promise<void>;
  /**
   * Stops the server gracefully and deletes its data.
   *
   * @param page closed first with its context, or it would keep sending requests until all tests end
   */
  stop: (page?: Page) => Promise<void>;
};

/** The arguments that `./slipway start` passes to Node.js. */
export function serverArguments(): string[] {
  const flags = /^serve\(\) \{ exec node (.+) "\$@"; \}$/m.exec(readFileSync('slipway', 'utf8'))?.[1];
  if (!flags) throw new Error('Could not read the Node.js flags from serve() in ./slipway');
  return [...flags.split(' '), 'dist/program/console.mjs'];
}

function exited(child: ChildProcess): Promise<void> {
  return child.exitCode !== null || child.signalCode !== null
    ? Promise.resolve()
    : new Promise((resolve) => child.once('exit', () => resolve()));
}

/** Starts a proxy that drops every connection. */
async function openNowhere(): Promise<{ url: string; close: () => void }> {
  const server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  server.unref();
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() };
}

/** Test servers use self-signed certificates. */
const anyCertificate = new Agent({ connect: { rejectUnauthorized: false } });

/**
 * @param environment additional variables; undefined unsets a variable
 * @param afterwards cleanup to run after the server stops or fails to start
 * @param kept the data folder and port of a stopped server to reuse
 */
export async function startConsole(
  environment: Record<string, string | undefined> = {},
  afterwards?: () => Promise<void>,
  kept?: { dataDir: string; port: number },
): Promise<RunningConsole> {
  const dataDir = kept?.dataDir ?? (await mkdtemp(join(tmpdir(), 'slipway-e2e-')));
  const port = kept?.port ?? (await freePort());
  const url = `${environment.SLIPWAY_TLS_CERT_FILE ? 'https' : 'http'}://127.0.0.1:${port}`;
  const nowhere = await openNowhere();
  let output = '';
  let ownerLink = '';
  let child: ChildProcess;

  async function start(): Promise<void> {
    const from = output.length;
    child = spawn(process.execPath, serverArguments(), {
      env: {
        ...process.env,
        NODE_ENV: 'production',
        SLIPWAY_DATA: dataDir,
        SLIPWAY_HOST: '127.0.0.1',
        SLIPWAY_PORT: String(port),
        SLIPWAY_URL: url,
        // Send unmocked requests to a dead-end proxy, so that tests never contact external servers.
        ...{ HTTP_PROXY: nowhere.url, HTTPS_PROXY: nowhere.url, NO_PROXY: '127.0.0.1,localhost' },
        ...environment,
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const take = (chunk: Buffer) => {
      output += chunk.toString();
    };
    child.stdout?.on('data', take);
    child.stderr?.on('data', take);
    const deadline = Date.now() + 120_000;
    for (;;) {
      if (child.exitCode !== null) throw new Error(`the console ended with ${child.exitCode}:\n${output.slice(from)}`);
      const healthy = await fetch(`${url}/api/health`, { dispatcher: anyCertificate }).then(
        (response) => response.ok,
        () => false,
      );
      const link = output.slice(from).match(/https?:\/\/\S+\/welcome#\S+/);
      if (link) ownerLink = link[0];
      if (healthy) return;
      if (Date.now() > deadline) throw new Error(`no answer from ${url} after 120 s:\n${output.slice(from)}`);
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }

  async function stop(page?: Page): Promise<void> {
    await page?.context().close();
    child.kill('SIGTERM');
    await exited(child);
    nowhere.close();
    // When run as root, Slipway stores the database elsewhere, because the PostgreSQL user can't access this folder.
    const database = await readDatabasePointer(dataDir);
    if (database) await rm(dirname(database), { recursive: true, force: true });
    await rm(dataDir, { recursive: true, force: true });
    await afterwards?.();
  }

  await start().catch(async (error: unknown) => {
    if (kept) child.kill('SIGTERM');
    else await stop();
    throw error;
  });
  return {
    url,
    dataDir,
    get ownerLink() {
      return ownerLink;
    },
    output: () => output,
    pid: () => child.pid ?? 0,
    async kill() {
      child.kill('SIGKILL');
      await exited(child);
    },
    restart: start,
    stop,
  };
}

/** Starts Slipway with direct database access, so that tests can insert state that would need real hosts. */
export async function startConsoleWithDatabase(): Promise<{ running: RunningConsole; database: Client }> {
  const folder = await mkdtemp(join(tmpdir(), 'slipway-e2e-database-'));
  // If the PostgreSQL user had no access, the database would be created in /var/lib/slipway and never removed.
  await chmod(folder, 0o755);
  const cluster = await openCluster(await findDataDirectory(folder));
  const database = new Client({ connectionString: cluster.url });
  await database.connect();
  const running = await startConsole({ DATABASE_URL: cluster.url }, async () => {
    await database.end();
    await cluster.stop();
    await rm(folder, { recursive: true, force: true });
  });
  return { running, database };
}
