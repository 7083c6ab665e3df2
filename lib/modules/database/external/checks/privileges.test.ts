import { expect, test } from 'vitest';
import type { MysqlClient } from './client';
import { verifyMysqlPrivileges } from './privileges';

async function referencedDatabases(tables: string[]) {
  const sent: string[] = [];
  const client = { rows: async () => [], run: async (sql: string) => sent.push(sql) } as unknown as MysqlClient;
  const console = { name: 'ui', exists: true, charset: 'utf8mb4', tables };
  await verifyMysqlPrivileges(client, { console, region: { ...console, name: 'region', tables: [] } }, 'nonce', 0);
  return sent.flatMap((sql) => /REFERENCES `(\w+)`/.exec(sql)?.[1] ?? []);
}

test('requires REFERENCES only until the console has created its tables', async () => {
  expect(await referencedDatabases([])).toEqual(['ui']);
  expect(await referencedDatabases(['auth_permission', 'tenant_info', 'user_info'])).toEqual([]);
});
