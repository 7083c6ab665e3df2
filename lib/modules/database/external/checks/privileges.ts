import { finding, type Outcome, passed } from '@/lib/preflight/check';
import { isRefusal, type MysqlClient } from './client';
import { isLeftover, type ObservedDatabase, tableName, tablePrefix } from './judge';

const name = (text: string) => `\`${text.replaceAll('`', '``')}\``;

/**
 * Creates a table in each database, uses it like Rainbond's migrations, and drops it. To avoid leftovers:
 * - DROP is tested first on a nonexistent table (MySQL checks the privilege first). If denied, nothing is created.
 * - CREATE through DROP is sent as one packet, so the server finishes even if Slipway disconnects.
 * - If the server stops midway, a later run finds the table by its name and age, and drops it.
 */
export async function verifyMysqlPrivileges(
  client: MysqlClient,
  { console, region }: Record<'console' | 'region', ObservedDatabase>,
  nonce: string,
  index: number,
): Promise<Outcome> {
  const databases = [console.name, region.name];
  // Only Django's own tables have foreign keys, so REFERENCES is needed only for the console's first start.
  const needsReferences = !console.tables.includes('auth_permission');
  const now = await serverTime(client);
  await dropLeftovers(client, databases, now);
  const table = tableName(now, nonce, index);
  for (const database of databases) {
    const full = `${name(database)}.${name(table)}`;
    const denied = (error: unknown): Outcome => {
      if (!isRefusal(error)) throw error;
      return finding('block', { database, found: error.sqlMessage, errno: error.errno });
    };
    try {
      await client.run(`DROP TABLE IF EXISTS ${full}`);
    } catch (error) {
      return denied(error);
    }
    try {
      await client.run(
        [
          `CREATE TABLE ${full} (id INT PRIMARY KEY, word VARCHAR(20))`,
          `INSERT INTO ${full} VALUES (1, 'slipway')`,
          `SELECT id FROM ${full}`,
          `ALTER TABLE ${full} ADD COLUMN more INT`,
          `CREATE INDEX word_index ON ${full} (word)`,
          ...(needsReferences && database === console.name
            ? [`ALTER TABLE ${full} ADD FOREIGN KEY (more) REFERENCES ${full} (id)`]
            : []),
          `UPDATE ${full} SET word = 'changed' WHERE id = 1`,
          `DELETE FROM ${full} WHERE id = 1`,
          `DROP TABLE ${full}`,
        ].join('; '),
      );
    } catch (error) {
      await client.run(`DROP TABLE IF EXISTS ${full}`);
      return denied(error);
    }
  }
  return passed({ database: databases.join(', '), found: 'none', errno: 0 });
}

async function serverTime(client: MysqlClient): Promise<number> {
  const [row] = await client.rows('SELECT UNIX_TIMESTAMP() AS now');
  return Number(row?.now);
}

async function dropLeftovers(client: MysqlClient, databases: string[], now: number): Promise<void> {
  const rows = await client.rows(
    'SELECT table_schema AS db, table_name AS tbl FROM information_schema.tables WHERE table_schema IN (?) AND LEFT(table_name, ?) = ?',
    [databases, tablePrefix.length, tablePrefix],
  );
  for (const { db, tbl } of rows) {
    if (!isLeftover(String(tbl), now)) continue;
    try {
      await client.run(`DROP TABLE IF EXISTS ${name(String(db))}.${name(String(tbl))}`);
    } catch (error) {
      // A missing DROP privilege is reported by the check that follows.
      if (!isRefusal(error)) throw error;
    }
  }
}
