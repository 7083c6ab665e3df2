import { execFile } from 'node:child_process';
import { access, constants } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { postgresEnvironment } from '../environment';

const run = promisify(execFile);

/** The first two run a cluster, the others copy one out and in: a dump needs a program as new as its server. */
export const programs = ['postgres', 'initdb', 'pg_dump', 'pg_restore', 'psql'];

/**
 * Fails unless `bin` of this folder has all programs of PostgreSQL 18, the version of every data folder, and they run
 * here.
 */
export async function checkPrograms(folder: string): Promise<void> {
  for (const name of programs) await access(path.join(folder, 'bin', name), constants.X_OK);
  const { stdout } = await run(path.join(folder, 'bin', 'postgres'), ['--version'], { env: postgresEnvironment });
  if (!/ 18\.\d+/.test(stdout)) throw new Error(`found ${stdout.trim()}, expected version 18`);
}

export const hasPrograms = (folder: string): Promise<boolean> =>
  checkPrograms(folder).then(
    () => true,
    () => false,
  );
