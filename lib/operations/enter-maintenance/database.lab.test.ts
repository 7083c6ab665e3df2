import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';
import { LoopbackGroup } from '../recover-mysql/testing/group';

/** Sequential tests on three real MySQL servers. */
vi.setConfig({ testTimeout: 900_000, hookTimeout: 900_000 });

const nodes = ['node-1', 'node-2', 'node-3'];
const members = 'performance_schema.replication_group_members';
let group: LoopbackGroup;

const run = (node: string, command: string) =>
  group.run(`${scriptFile('lib/modules/database/mysql-group/maintenance.sh', { node })}\n${command}`);
const soon = (node: string, sql: string) =>
  expect.poll(() => group.sql(node, sql), { timeout: 600_000, interval: 2_000 });
const allOnline = (node: string) => soon(node, `SELECT SUM(member_state = 'ONLINE') FROM ${members}`).toBe('3');
const primary = async () => (await run('node-1', 'demoted')).split(' ').at(-1) ?? '';

beforeAll(() => {
  group = new LoopbackGroup();
  for (const node of nodes) group.start(node);
});
afterAll(() => group.close());

test('the primary moves to another member, and no member leaves the group', async () => {
  await allOnline('node-1');
  const view = () => group.sql('node-1', 'SELECT MAX(view_id) FROM performance_schema.replication_group_member_stats');
  const before = await view();
  await expect(run('node-1', 'demoted')).rejects.toMatchObject({ code: 1 });
  await run('node-1', 'demote');
  await group.sql(await primary(), 'CREATE DATABASE written');
  expect(await view()).toBe(before);
});

test('a member that is off does not block maintenance', async () => {
  group.powerOff('node-1');
  expect(await run('node-1', 'demote')).toContain('election weight is unchanged');
});

test('no member leaves a group that already lacks one', async () => {
  await expect(run('node-2', 'leave_group "$(pod_on node-2)"')).rejects.toMatchObject({
    stdout: expect.stringContaining('not online'),
  });
  expect(await group.sql('node-2', `SELECT SUM(member_state = 'ONLINE') FROM ${members}`)).toBe('2');
});

test('after a restart, the member in maintenance loses the next election', async () => {
  group.start('node-1');
  await allOnline('node-1');
  expect(await group.sql('node-1', 'SELECT @@group_replication_member_weight')).toBe('0');
  const leaving = await primary();
  await group.sql(leaving, 'STOP GROUP_REPLICATION');
  await soon(leaving === 'node-2' ? 'node-3' : 'node-2', 'SELECT @@super_read_only').toBe('0');
});

test('ending maintenance restores the weight and leaves no persisted setting', async () => {
  await run('node-1', 'demote');
  await expect(run('node-1', 'weight_restored')).rejects.toMatchObject({ code: 1 });
  expect(await run('node-1', 'restore_weight; restore_weight; weight_restored')).toContain('weight 50');
  expect(await group.sql('node-1', 'SELECT COUNT(*) FROM performance_schema.persisted_variables')).toBe('0');
});
