import { Client } from 'pg';
import {
  type Migration,
  migrationLock,
  migrationsFolder,
  migrationsTableSql,
  readMigrations,
  runMigration,
} from '../migrations';
import { keyId, seal } from '../seal';
import { BackupError } from './backup-error';
import { copyIn } from './copy';
import type { BackupHeader } from './header';
import { activeInstanceAccounts, markPassiveIfCopy } from './passive-copy';
import { checkBackupFile, openBackupFile } from './read-file';
import { reencrypt } from './reseal';
import { restoreSchedules } from './schedules';
import { type Contents, contentsOf, hasTable, ownTables, quoted } from './tables';

/** PostgreSQL's `deadlock_detected`. */
const deadlock = '40P01';

export type RestoreOptions = {
  url: string;
  file: string;
  /** Returns this instance's master key, if it has one. */
  findKey: () => Buffer | null;
  /** Returns the master key, creating it if necessary. Called only after the backup has been validated. */
  key: () => Buffer;
  /** The backup's master key, if the file doesn't include it. */
  fileKey?: Buffer | undefined;
  /** Leaves passwords and keys out, for a backup whose master key is lost. */
  withoutSecrets?: boolean | undefined;
  /** Called before existing data is replaced. Without this callback, existing data fails the restore. */
  beforeReplacing?: ((there: Contents) => Promise<unknown>) | undefined;
  /** Called after the data is restored, inside the same transaction. */
  beforeCommit?: ((client: Client) => Promise<unknown>) | undefined;
  onProgress?: ((progress: RestoreProgress) => void) | undefined;
  migrations?: string;
};

/** Progress through the backup file, which is read twice: to verify it and to restore it. */
type RestoreProgress = { phase: 'checking' | 'restoring'; doneBytes: number };

export type Restored = {
  header: BackupHeader;
  contents: Contents | null;
  stoppedRuns: number;
  pausedSchedules: number;
  passive: boolean;
};

/**
 * Atomically replaces the database with a backup. Slipway can keep running; its pages block during the change. Secrets
 * are re-encrypted with this instance's master key.
 * @throws BackupError
 */
export async function restoreBackup(options: RestoreOptions): Promise<Restored> {
  const { url, file, migrations = migrationsFolder() } = options;
  const heard = (phase: RestoreProgress['phase']) => (doneBytes: number) => options.onProgress?.({ phase, doneBytes });
  const header = await checkBackupFile(file, heard('checking'));
  const known = await readMigrations(migrations);
  const before = migrationsOf(header, known);
  const from = options.withoutSecrets ? null : keyOf(header, options);

  const client = new Client({ connectionString: url, application_name: 'slipway restore' });
  client.on('error', () => {});
  await client.connect();
  try {
    await client.query('SET statement_timeout = 0; SET idle_in_transaction_session_timeout = 0');
    await client.query('SELECT pg_advisory_lock($1)', [migrationLock]);
    const there = await contentsOf(client);
    if (there && !options.beforeReplacing) throw new BackupError('has-data', there);
    if (there) await options.beforeReplacing?.(there);

    // Snapshots survive a restore, so their decryption keys must too.
    const keys = await formerKeys(client, options.findKey());
    if (from && !from.equals(options.key()))
      keys.unshift({ id: keyId(from), sealed: seal(from.toString('base64'), options.key()) });

    const accounts = there ? await activeInstanceAccounts(client) : [];
    await removeTables(client, known);
    for (const migration of before) await runMigration(client, migration);
    await copyTables(client, { file, known, from, to: from && options.key(), onRead: heard('restoring') });
    const hasSchedules = await hasTable(client, 'paused_schedule');
    for (const migration of known) if (!before.includes(migration)) await runMigration(client, migration);
    if (options.withoutSecrets)
      await client.query(
        'DELETE FROM credential; DELETE FROM plan_secret; DELETE FROM run_value; DELETE FROM former_key; DELETE FROM alert_channel; DELETE FROM alert_heartbeat',
      );
    for (const { id, sealed } of keys)
      await client.query('INSERT INTO former_key (id, sealed) VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, sealed]);
    const pausedSchedules = await restoreSchedules(client, hasSchedules);
    const passive = await markPassiveIfCopy(client, accounts);
    const stoppedRuns = await stopRuns(client);
    await options.beforeCommit?.(client);
    await client.query('COMMIT');
    return { header, contents: await contentsOf(client), stoppedRuns, pausedSchedules, passive };
  } finally {
    await client.end();
  }
}

/** The known migrations that the backup includes. @throws BackupError `newer-version`, `other-migrations` */
export function migrationsOf({ migrations, version }: BackupHeader, known: Migration[]): Migration[] {
  return migrations.map(({ name, checksum }) => {
    const migration = known.find((one) => one.name === name);
    if (!migration) throw new BackupError('newer-version', { migration: name, version });
    if (migration.checksum !== checksum) throw new BackupError('other-migrations', { migration: name, version });
    return migration;
  });
}

/** The backup's master key; null if nothing was encrypted. */
function keyOf({ masterKey, masterKeyId }: BackupHeader, { fileKey, findKey }: RestoreOptions): Buffer | null {
  if (masterKeyId === null) return null;
  if (fileKey) {
    if (keyId(fileKey) === masterKeyId) return fileKey;
    throw new BackupError('key-wrong', { found: keyId(fileKey), needed: masterKeyId });
  }
  if (masterKey) return Buffer.from(masterKey, 'base64');
  const own = findKey();
  if (own && keyId(own) === masterKeyId) return own;
  throw new BackupError('key-missing', { needed: masterKeyId });
}

/** Omits rows that the current master key can't decrypt, for example after the key file was lost. */
async function formerKeys(client: Client, key: Buffer | null): Promise<{ id: string; sealed: string }[]> {
  if (!key || !(await hasTable(client, 'former_key'))) return [];
  return (await client.query('SELECT id, sealed FROM former_key WHERE sealed LIKE $1', [`v1:${keyId(key)}:%`])).rows;
}

/** Begins the transaction. */
async function removeTables(client: Client, known: Migration[]): Promise<void> {
  const tables = (await ownTables(client, known)).map(({ name }) => quoted(name));
  await beginAlone(client, tables);
  if (tables.length > 0) await client.query(`DROP TABLE ${tables.join(', ')} CASCADE`);
  await client.query(`${migrationsTableSql}; DELETE FROM _prisma_migrations`);
}

/**
 * Locks all tables first, so that a running instance sees either the old or the new data. This can deadlock with that
 * instance's queries; if PostgreSQL aborts this transaction, it is retried.
 */
async function beginAlone(client: Client, tables: string[]): Promise<void> {
  for (let tries = 1; ; tries++) {
    await client.query('BEGIN');
    if (tables.length === 0) return;
    try {
      await client.query(`LOCK TABLE ${tables.join(', ')} IN ACCESS EXCLUSIVE MODE`);
      return;
    } catch (error) {
      await client.query('ROLLBACK');
      if ((error as { code?: string }).code !== deadlock || tries === 10) throw error;
    }
  }
}

type CopyOptions = {
  file: string;
  known: Migration[];
  from: Buffer | null;
  to: Buffer | null;
  onRead: (bytes: number) => void;
};

async function copyTables(client: Client, { file, known, from, to, onRead }: CopyOptions): Promise<void> {
  // Migrations may have inserted rows that the backup also contains.
  const made = await ownTables(client, known);
  await client.query(`TRUNCATE ${made.map(({ name }) => quoted(name)).join(', ')}`);
  const { tables } = await openBackupFile(file, onRead);
  for await (const { name, columns, blocks } of tables) {
    const target = made.find((table) => table.name === name);
    const strange = target ? columns.find((column) => !target.columns.includes(column)) : name;
    if (strange !== undefined) throw new BackupError('damaged', { file });
    const sql = `COPY ${quoted(name)} (${columns.map(quoted).join(', ')}) FROM STDIN`;
    await copyIn(client, sql, from && to ? reencrypt(columns, blocks, from, to) : blocks);
  }
  await setSequences(client);
}

/** Advances each sequence past the highest restored value. */
async function setSequences(client: Client): Promise<void> {
  const { rows } = await client.query<{ table: string; column: string; sequence: string }>(
    `SELECT relname AS table, attname AS column, pg_get_serial_sequence(quote_ident(relname), attname) AS sequence
     FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped
     WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace
       AND pg_get_serial_sequence(quote_ident(relname), attname) IS NOT NULL`,
  );
  for (const { table, column, sequence } of rows) {
    const highest = `SELECT max(${quoted(column)}) FROM ${quoted(table)}`;
    await client.query(`SELECT setval($1, coalesce((${highest}), 0) + 1, false)`, [sequence]);
  }
}

/**
 * Cancels unfinished runs, so that a user decides whether to resume them: their progress since the backup is unknown,
 * and another instance may still be executing them. Hosts remember the highest fencing token they have seen, so the
 * tokens are raised far above it.
 */
async function stopRuns(client: Client): Promise<number> {
  await client.query('UPDATE run SET fence = fence + 1000000');
  await client.query(
    `UPDATE attempt SET state = 'cancelled', finished_at = now() AT TIME ZONE 'utc'
     WHERE state IN ('observing', 'uploading', 'acting', 'verifying')`,
  );
  const { rowCount } = await client.query(
    `UPDATE run SET state = 'cancelled', finished_at = now() AT TIME ZONE 'utc', version = version + 1,
       cancel_requested_at = coalesce(cancel_requested_at, now() AT TIME ZONE 'utc')
     WHERE state IN ('queued', 'running')`,
  );
  return rowCount ?? 0;
}
