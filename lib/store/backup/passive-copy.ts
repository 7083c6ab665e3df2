import type { Client } from 'pg';
import { passiveRestriction } from '../passive';
import { hasTable } from './tables';

/** Identifies an active instance by its account IDs, which are random and never deleted. Empty if it isn't active. */
export async function activeInstanceAccounts(client: Client): Promise<string[]> {
  const hasRows = async (table: string, where = '') =>
    (await hasTable(client, table)) && (await client.query(`SELECT 1 FROM ${table} ${where}`)).rows.length > 0;
  if (await hasRows('restriction', `WHERE name = '${passiveRestriction}'`)) return [];
  // Earlier releases marked a copy only by pausing its schedules.
  if (await hasRows('paused_schedule')) return [];
  return (await client.query<{ id: string }>('SELECT id FROM "user"')).rows.map(({ id }) => id);
}

/**
 * Makes the restored instance passive, unless an active instance restored its own backup. Returns whether it is passive.
 * @param accounts the result of `activeInstanceAccounts` before the restore
 */
export async function markPassiveIfCopy(client: Client, accounts: string[]): Promise<boolean> {
  if (!(await hasTable(client, 'restriction'))) return false;
  const isCopy = (await client.query('SELECT 1 FROM "user" WHERE id = ANY($1)', [accounts])).rows.length === 0;
  await client.query('DELETE FROM restriction WHERE name = $1', [passiveRestriction]);
  if (isCopy) await client.query('INSERT INTO restriction (name) VALUES ($1)', [passiveRestriction]);
  return isCopy;
}
