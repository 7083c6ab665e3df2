import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { changeRole, removePerson } from '@/lib/auth/people';
import type { SessionUser } from '@/lib/auth/permissions';
import { samplePlan } from '@/lib/plan/samples';
import { insertPlan } from '@/lib/runs/testing';
import { endPassiveMode, passiveRestriction } from '@/lib/store/passive';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { accountsPath, bindingsPath } from './accounts';
import { issueKubeconfig } from './issue';
import { canReadAdminKubeconfig, restrictAdmin } from './restriction';
import { pendingRevocations, Revoker } from './revoke';

// The scenario `smoke` tests the tokens against a real API server.
const cluster = { objects: new Set<string>(), down: false, onToken: async (): Promise<unknown> => null };
const api = {
  async post(path: string, body: { metadata?: { name: string } }) {
    if (body.metadata) return cluster.objects.add(`${path}/${body.metadata.name}`);
    await cluster.onToken();
    return { status: { token: 'personal-token', expirationTimestamp: '2027-01-30T00:00:00Z' } };
  },
  list: async (path: string) =>
    [...cluster.objects]
      .filter((each) => each.startsWith(path))
      .map((each) => ({ metadata: { name: each.slice(path.length + 1) } })),
  delete: async (path: string) => cluster.objects.delete(path),
};
vi.mock('@/lib/cluster/open-reader', () => ({
  askCluster: (_: string, work: (client: object) => unknown) =>
    cluster.down ? Promise.reject(new Error('unreachable')) : work(api),
}));
vi.mock('@/lib/cluster/installed', () => ({
  madeCluster: async () => ({
    installed: { plan: samplePlan() },
    kubeconfig:
      'clusters: [{cluster: {server: "https://192.0.2.1:6443"}}]\nusers: [{user: {client-key-data: admin-key}}]',
  }),
}));

const user = (id: string, role: SessionUser['role'], email = `${id}@example.test`) => ({ id, name: id, role, email });
const [owner, second, operator] = [
  user('one', 'owner'),
  user('two', 'owner'),
  user('ops', 'operator', '运维_@example.test'),
];
let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
  await insertPlan(database.pool, 'prod');
});
beforeEach(async () => {
  Object.assign(cluster, { objects: new Set(), down: false, onToken: async () => null });
  await database.db.user.deleteMany();
  await database.db.user.createMany({ data: [owner, second, operator] });
});
afterAll(() => database.close());

const issue = async (to: SessionUser) => (await issueKubeconfig('prod', to)) ?? expect.fail('no cluster');
const objectsOf = ({ account }: { account: string }) =>
  new Set([accountsPath, bindingsPath].map((path) => `${path}/${account}`));
const inMinutes = (minutes: number) => Date.now() + minutes * 60_000;

test('a personal kubeconfig contains its own token and no admin credentials', async () => {
  const { text, account } = await issue(operator);
  expect(account).toMatch(/^slipway-user-[0-9a-f]+$/);
  expect(parse(text).users).toEqual([{ name: account, user: { token: 'personal-token' } }]);
  expect(text).toMatch(/valid until 2027-01-30[\s\S]*192.0.2.1:6443/);
  expect(text).not.toContain('admin-key');
});

test.each([
  ['removal', operator, () => removePerson('ops')],
  ['demotion to viewer', operator, () => changeRole('ops', 'viewer')],
  ['demotion to operator', second, () => changeRole('two', 'operator')],
  ['demotion that is undone', operator, () => changeRole('ops', 'viewer').then(() => changeRole('ops', 'operator'))],
])('a %s revokes all kubeconfigs of that user only', async (_, leaving, change) => {
  const kept = await issue(owner);
  await issue(leaving);
  await issue(leaving);
  await change();
  await new Revoker().round();
  expect(cluster.objects).toEqual(objectsOf(kept));
});

test('a promoted user’s ServiceAccount remains until its token expires', async () => {
  const revoker = new Revoker();
  const issued = await issue(operator);
  await changeRole('ops', 'owner');
  await revoker.round();
  expect(cluster.objects).toEqual(objectsOf(issued));
  await revoker.round(inMinutes(31 * 24 * 60));
  expect([cluster.objects.size, await database.db.kubeconfigGrant.count()]).toEqual([0, 0]);
});

test('revocation waits for an unreachable cluster, and is repeated after an etcd restore', async () => {
  const revoker = new Revoker();
  const issued = await issue(operator);
  cluster.down = true;
  await removePerson('ops');
  await revoker.round();
  expect(await pendingRevocations()).toEqual([{ user: 'ops', cluster: 'plan prod' }]);
  cluster.down = false;
  await revoker.round(inMinutes(1));
  expect([cluster.objects.size, await pendingRevocations()]).toEqual([0, []]);
  cluster.objects = objectsOf(issued);
  await revoker.round(inMinutes(7));
  expect(cluster.objects.size).toBe(0);
});

test.each([
  ['the user is removed meanwhile', () => removePerson('ops'), 'forbidden'],
  ['the token is refused', () => Promise.reject(new Error('refused')), 'refused'],
])('leaves no ServiceAccount behind when %s', async (_, onToken, error) => {
  cluster.onToken = onToken;
  await expect(issue(operator)).rejects.toThrow(error);
  await new Revoker().round();
  expect(cluster.objects.size).toBe(0);
});

test('operators may read the admin kubeconfig unless it is restricted', async () => {
  const access = () => Promise.all([owner, operator].map(canReadAdminKubeconfig));
  expect(await access()).toEqual([true, true]);
  await restrictAdmin(true);
  await restrictAdmin(true);
  expect(await access()).toEqual([true, false]);
  await restrictAdmin(false);
  expect(await access()).toEqual([true, true]);
});

test('a passive copy deletes no ServiceAccount until it is resumed, and then audits each deletion', async () => {
  const [unknown, revoked] = [await issue(owner), await issue(operator)];
  await database.db.kubeconfigGrant.deleteMany({ where: { account: unknown.account } });
  await database.db.auditEvent.deleteMany();
  await database.db.restriction.create({ data: { name: passiveRestriction } });
  await removePerson('ops');
  const revoker = new Revoker();
  await revoker.round();
  expect(cluster.objects.size).toBe(4);
  await endPassiveMode();
  await revoker.round();
  await revoker.round(inMinutes(7));
  expect(cluster.objects.size).toBe(0);
  expect(await database.db.auditEvent.findMany({ orderBy: { id: 'asc' } })).toMatchObject([
    { action: 'kubeconfig.revoke', subject: 'plan:prod', data: { account: revoked.account, reason: 'revoked' } },
    { data: { account: unknown.account, reason: 'unknown' } },
  ]);
});
