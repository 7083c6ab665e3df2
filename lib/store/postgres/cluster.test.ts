import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { Client } from 'pg';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Cluster, openCluster } from './cluster';
import { findDataDirectory } from './data-directory';
import { stopPostgresServer } from './end-server';
import { readPostmaster } from './postmaster-pid';
import { processAlive } from './process-alive';

let folder: string;
const opened: Cluster[] = [];
const children: ChildProcess[] = [];

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'slipway-cluster-'));
  chmodSync(folder, 0o755);
});
afterEach(async () => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  for (const cluster of opened.splice(0)) await cluster.stop(20_000);
  const left = readPostmaster(await dataFolder());
  if (left.state === 'running') await stopPostgresServer(left.pid, 5000, true);
  rmSync(folder, { recursive: true, force: true });
});

const dataFolder = async () => path.join((await findDataDirectory(folder)).folder, 'data');
async function open(lockPatience = 3000): Promise<Cluster> {
  const cluster = await openCluster(await findDataDirectory(folder), { settings: ['fsync=off'], lockPatience });
  opened.push(cluster);
  return cluster;
}
async function query(url: string, sql: string) {
  const client = new Client({ connectionString: url });
  await client.connect();
  try {
    return (await client.query(sql)).rows;
  } finally {
    await client.end();
  }
}

/** Simulates another Slipway instance in a separate process. */
async function otherConsole(): Promise<{ child: ChildProcess; url: string; pid: number }> {
  const child = spawn(process.execPath, ['--import', 'tsx', 'lib/store/postgres/testing/open.ts', folder], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  children.push(child);
  if (!child.stdout) throw new Error('no output');
  const [line] = await once(createInterface(child.stdout), 'line');
  return { child, ...JSON.parse(line) };
}

describe('the embedded PostgreSQL', { timeout: 90_000 }, () => {
  it('is taken over without data loss after Slipway is killed and restarted', async () => {
    const first = await otherConsole();
    await query(first.url, 'CREATE TABLE kept (n int); INSERT INTO kept SELECT generate_series(1, 1000)');
    first.child.kill('SIGKILL');
    await once(first.child, 'exit');

    const second = await open();
    expect(second).toMatchObject({ tookOver: true, pid: first.pid });
    expect(await query(second.url, 'SELECT count(*)::int AS n FROM kept')).toEqual([{ n: 1000 }]);
  });

  it('rejects a second instance on the same data without affecting the first', async () => {
    const first = await otherConsole();
    await expect(open(200)).rejects.toMatchObject({
      code: 'in-use',
      message: expect.stringContaining(`process ${first.child.pid}`),
    });
    expect(await query(first.url, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
  });

  it('recovers after being killed', async () => {
    const first = await open();
    await query(first.url, 'CREATE TABLE kept AS SELECT 42 AS n');
    process.kill(first.pid, 'SIGKILL');
    expect(await first.failed).toContain('postgres.log');
    const second = await open();
    expect(second.tookOver).toBe(false);
    expect(await query(second.url, 'SELECT n FROM kept')).toEqual([{ n: 42 }]);
  });

  it('waits for a session that outlives its killed server', async () => {
    const first = await open();
    const session = new Client({ connectionString: first.url });
    session.on('error', () => {});
    await session.connect();
    const { pid } = (await session.query('SELECT pg_backend_pid() AS pid')).rows[0];
    process.kill(pid, 'SIGSTOP');
    process.kill(first.pid, 'SIGKILL');
    await first.failed;
    const waking = setTimeout(() => process.kill(pid, 'SIGCONT'), 3000);
    const second = await open().finally(() => {
      clearTimeout(waking);
      if (processAlive(pid)) process.kill(pid, 'SIGCONT');
    });
    expect(await query(second.url, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
  });

  it('starts even if another program has reused its PID', async () => {
    const first = await open();
    const pidFile = path.join(await dataFolder(), 'postmaster.pid');
    const text = readFileSync(pidFile, 'utf8');
    await first.stop(20_000);
    writeFileSync(pidFile, text.replace(String(first.pid), String(process.pid)));
    expect(await open()).toMatchObject({ tookOver: false });
  });

  it('is restarted if it is running but unresponsive', async () => {
    const first = await otherConsole();
    await query(first.url, 'CREATE TABLE kept AS SELECT 42 AS n');
    first.child.kill('SIGKILL');
    process.kill(first.pid, 'SIGSTOP');
    // Keep the server frozen until it receives SIGINT, however long that takes.
    const kill = process.kill.bind(process);
    const told = vi
      .spyOn(process, 'kill')
      .mockImplementation((pid, signal) => kill(pid, signal) && (signal !== 'SIGINT' || kill(pid, 'SIGCONT')));
    onTestFinished(() => told.mockRestore());
    const second = await openCluster(await findDataDirectory(folder), {
      settings: ['fsync=off'],
      silencePatience: 500,
    });
    opened.push(second);
    expect(second.tookOver).toBe(false);
    expect(await query(second.url, 'SELECT n FROM kept')).toEqual([{ n: 42 }]);
  });

  it('is restarted if it is stuck in its shutdown', async () => {
    const first = await open();
    await query(first.url, 'CREATE TABLE kept AS SELECT 42 AS n');
    const [{ pid }] = await query(first.url, `SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'`);
    process.kill(pid, 'SIGSTOP');
    expect(await first.stop(100)).toBe(false);
    await expect
      .poll(async () => readPostmaster(await dataFolder()), { timeout: 30_000 })
      .toMatchObject({ stopping: true });
    const second = await openCluster(await findDataDirectory(folder), {
      settings: ['fsync=off'],
      silencePatience: 500,
    });
    opened.push(second);
    expect(await query(second.url, 'SELECT n FROM kept')).toEqual([{ n: 42 }]);
  });

  it('listens only on loopback, requires a password and stops on request', async () => {
    const cluster = await open();
    const url = new URL(cluster.url);
    expect(url.hostname).toBe('127.0.0.1');
    expect(await query(cluster.url, 'SHOW listen_addresses')).toEqual([{ listen_addresses: '127.0.0.1' }]);
    url.password = 'guess';
    await expect(query(url.href, 'SELECT 1')).rejects.toMatchObject({ code: '28P01' });
    expect(statSync(path.join(await dataFolder(), '..', 'password')).mode & 0o777).toBe(0o600);
    expect(await cluster.stop(20_000)).toBe(true);
    expect(processAlive(cluster.pid)).toBe(false);
  });

  it.runIf(process.getuid?.() === 0)('works under a root-only folder without changing its permissions', async () => {
    const closed = path.join(folder, 'root');
    mkdirSync(closed, { mode: 0o700 });
    const shared = path.join(folder, 'shared');
    const directory = await findDataDirectory(path.join(closed, 'data'), shared);
    expect(directory.folder.startsWith(shared)).toBe(true);
    const cluster = await openCluster(directory, { settings: ['fsync=off'] });
    opened.push(cluster);
    expect(await query(cluster.url, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    expect(statSync(closed).mode & 0o777).toBe(0o700);
  });

  it.runIf(process.getuid?.() === 0)('copies binaries that only root can read', async () => {
    const { binaries } = await findDataDirectory(folder);
    const closed = path.join(folder, 'closed');
    mkdirSync(closed, { mode: 0o700 });
    cpSync(binaries, path.join(closed, 'native'), { recursive: true, verbatimSymlinks: true });
    const directory = await findDataDirectory(folder, path.join(folder, 'shared'), path.join(closed, 'native'));
    expect(directory.binaries).toContain(path.join(folder, 'shared', 'binaries'));
    const cluster = await openCluster(directory, { settings: ['fsync=off'] });
    opened.push(cluster);
    expect(await query(cluster.url, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
  });
});
