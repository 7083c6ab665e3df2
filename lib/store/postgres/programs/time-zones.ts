import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';

/** What conda reserves in a program for the folder that it will lie in. */
const room = 255;

/**
 * conda-forge's PostgreSQL finds everything by where it lies, except time zones: for those two programs have a fixed
 * path. It becomes the system's, so that the folder can be moved, or the folder's own on a system without.
 * @param folder where the programs are now
 * @param lies where they will be
 */
export async function pointToZones(folder: string, lies: string, system = '/usr/share/zoneinfo'): Promise<void> {
  // Another build, which has them elsewhere.
  if (!existsSync(path.join(folder, 'share/zoneinfo'))) return;
  const zones = existsSync(path.join(system, 'UTC')) ? system : path.join(lies, 'share/zoneinfo');
  if (Buffer.byteLength(zones) > room) throw new Error(`${lies} exceeds PostgreSQL's path limit of ${room} bytes`);
  for (const name of ['postgres', 'initdb']) {
    const file = path.join(folder, 'bin', name);
    const program = await readFile(file);
    const found = program.indexOf('/share/zoneinfo\0');
    if (found < 0) throw new Error(`${file} contains no time zone path`);
    const start = program.lastIndexOf(0, found) + 1;
    program.fill(0, start, program.indexOf(0, found));
    program.write(zones, start);
    await writeFile(file, program);
  }
}
