import { migrationsFolder, readMigrations } from '../migrations';
import type { BackupHeader } from './header';
import { openBackupFile } from './read-file';
import { migrationsOf } from './restore-backup';
import type { Contents } from './tables';
import type { TableRows } from './write-file';

type BackupInside = {
  header: BackupHeader;
  contents: Contents;
  /** Runs that a restore cancels. */
  unfinishedRuns: number;
};

const notRemoved = '\\N';

/** Validates only the header, so it works on a partially received file. @throws BackupError */
export async function validateBackupHeader(file: string, migrations = migrationsFolder()): Promise<void> {
  const { header, close } = await openBackupFile(file);
  close();
  migrationsOf(header, await readMigrations(migrations));
}

/**
 * Summarizes a backup's contents, and rejects one that this version can't restore. Integrity is checked later, before
 * the restore changes anything.
 * @throws BackupError
 */
export async function inspectBackup(file: string, migrations = migrationsFolder()): Promise<BackupInside> {
  const { header, tables, close } = await openBackupFile(file);
  try {
    migrationsOf(header, await readMigrations(migrations));
  } catch (error) {
    close();
    throw error;
  }
  if (header.holds) {
    close();
    const { unfinishedRuns, ...contents } = header.holds;
    return { header, contents, unfinishedRuns };
  }
  return { header, ...(await countRows(tables)) };
}

async function countRows(tables: AsyncIterable<TableRows>): Promise<Omit<BackupInside, 'header'>> {
  const contents: Contents = { people: 0, plans: 0, runs: 0, credentials: 0 };
  let unfinishedRuns = 0;
  for await (const table of tables) {
    const add = (count: (row: string[]) => void) => eachRow(table, count);
    if (table.name === 'user') {
      const removed = table.columns.indexOf('removedAt');
      await add((row) => {
        if (removed < 0 || row[removed] === notRemoved) contents.people++;
      });
    } else if (table.name === 'run') {
      const state = table.columns.indexOf('state');
      await add((row) => {
        contents.runs++;
        if (['queued', 'running'].includes(row[state] ?? '')) unfinishedRuns++;
      });
    } else if (table.name === 'plan') await add(() => contents.plans++);
    else if (table.name === 'credential') await add(() => contents.credentials++);
    else for await (const _ of table.blocks);
  }
  return { contents, unfinishedRuns };
}

/** Each block contains whole rows in COPY format. */
async function eachRow({ blocks }: TableRows, take: (row: string[]) => void): Promise<void> {
  for await (const block of blocks) {
    for (const line of block.toString('latin1').split('\n')) if (line !== '') take(line.split('\t'));
  }
}
