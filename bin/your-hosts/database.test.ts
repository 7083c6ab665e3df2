import { afterAll, beforeAll, expect, test } from 'vitest';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { compareRows, type Query, writeRows } from './database';

let database: TestDatabase;
const query: Query = async (sql, values) => (await database.pool.query(sql, values)).rows;
beforeAll(async () => {
  database = await testDatabase();
});
afterAll(() => database.close());

test('detects an empty volume and lost, changed and newer rows, even after repeated writes', async () => {
  expect(await compareRows(query, 10)).toEqual({ missing: 10, extra: 0 });
  await writeRows(query, 0, 10);
  await writeRows(query, 0, 10);
  expect(await compareRows(query, 10)).toEqual({ missing: 0, extra: 0 });
  await query('DELETE FROM your_hosts WHERE id = 10');
  await query("UPDATE your_hosts SET content = '' WHERE id = 1");
  await writeRows(query, 10, 21);
  expect(await compareRows(query, 20)).toEqual({ missing: 2, extra: 1 });
});
