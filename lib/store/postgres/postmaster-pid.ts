import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, readlinkSync, realpathSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { processAlive } from './process-alive';

/**
 * The server state according to `postmaster.pid`:
 * - none: no server is running, and the last shutdown was clean
 * - stale: the server exited without removing the file (power loss, SIGKILL)
 * - reused: the file is stale, and another process now has its PID
 * - running: the server is running; `port` is 0 until the server has written it
 */
export type Postmaster =
  | { state: 'none' }
  | { state: 'stale'; pid: number }
  | { state: 'reused'; pid: number }
  | { state: 'running'; pid: number; port: number; stopping: boolean };

export function readPostmaster(folder: string): Postmaster {
  const file = path.join(folder, 'postmaster.pid');
  if (!existsSync(file)) return { state: 'none' };
  // Lines as in PostgreSQL's src/include/utils/pidfile.h: pid, data folder, start time, port, …, status
  const lines = readFileSync(file, 'utf8').split('\n');
  const pid = Math.abs(Number.parseInt(lines[0] ?? '', 10));
  if (!Number.isSafeInteger(pid) || pid === 0 || !processAlive(pid)) return { state: 'stale', pid: pid || 0 };
  if (!runsOn(pid, folder)) return { state: 'reused', pid };
  return {
    state: 'running',
    pid,
    port: Number.parseInt(lines[3] ?? '', 10) || 0,
    stopping: lines[7]?.trim() === 'stopping',
  };
}

/**
 * PostgreSQL refuses to start if the PID in postmaster.pid is in use, even by another program. Replaces it with an
 * impossible PID (above Linux's limit of 2^22). Deleting the file would skip PostgreSQL's check for orphaned backends
 * that still use the old shared memory segment.
 */
export function releaseReusedPid(folder: string): void {
  const file = path.join(folder, 'postmaster.pid');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/^\s*-?\d+/, String(2 ** 22 + 1)));
}

function runsOn(pid: number, folder: string): boolean {
  const real = realpathSync(folder);
  try {
    // A postmaster's working directory is its data folder.
    return readlinkSync(`/proc/${pid}/cwd`) === real;
  } catch {
    if (existsSync('/proc/self/cwd')) return false;
    const command = execFileSync('ps', ['-p', String(pid), '-o', 'command='], { encoding: 'utf8' });
    return command.includes(folder) || command.includes(real);
  }
}
