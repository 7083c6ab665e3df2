import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import type { OptionValues } from '@/cli/command';
import command from '@/cli/commands/apply';
import { testContext } from '@/cli/testing';
import { createToken } from '@/lib/auth/access-token';
import { permissions } from '@/lib/auth/permissions';
import { testHost } from '@/lib/hosts/testing';
import { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { migratePlan } from '@/lib/plan/document/migrate-plan';
import { planToYaml } from '@/lib/plan/document/plan-yaml';
import { seal, unseal } from '@/lib/store/seal';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { GET, POST, PUT } from './[...path]/route';

vi.mock('next/cache', () => ({ revalidatePath: () => {} }));
vi.mock('next-intl/server', async () => {
  const { createTranslator } = await import('next-intl');
  const { readMessages } = await import('@/lib/i18n/messages');
  const translator = createTranslator({ locale: 'en', messages: await readMessages('en') });
  return { getLocale: async () => 'en', getTranslations: async () => translator };
});
vi.setConfig({ testTimeout: 120_000 });

let database: TestDatabase;
let [folder, url, token] = ['', '', ''];
/** Stubbed API responses, keyed by the end of the path, so that the tests install nothing. */
let canned: Record<string, object> = {};

const server = createServer(async (request, response) => {
  const method = request.method as 'GET';
  const init = {
    method,
    headers: { authorization: request.headers.authorization ?? '' },
    body: (await text(request)) || null,
  };
  const fixed = canned[request.url?.split('/').at(-1) ?? ''];
  const answer = fixed
    ? Response.json(fixed)
    : await { GET, POST, PUT }[method](new Request(url + request.url, init), undefined);
  response.writeHead(answer.status).end(await answer.text());
});

beforeAll(async () => {
  vi.stubEnv('SLIPWAY_MASTER_KEY', Buffer.alloc(32, 1).toString('base64'));
  database = await testDatabase();
  const user = { id: 'u1', name: 'Wei', email: 'wei@example.test', role: 'owner' } as const;
  await database.db.user.create({ data: user });
  await database.db.credential.create({ data: { id: 'key', name: 'key', kind: 'private-key', sealed: '' } });
  token =
    (await createToken(user, { name: 'ci', permissions, expiresAt: new Date(Date.now() + 3_600_000) }))?.token ?? '';
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  folder = await mkdtemp(path.join(tmpdir(), 'slipway-apply-'));
  await write('secrets', 'ops: { password: not-the-password }\nunused: { password: other }\n');
});
afterAll(async () => {
  server.close().closeAllConnections();
  await database.close();
  await rm(folder, { recursive: true });
  vi.unstubAllEnvs();
});

const write = (name: string, content: string) => writeFile(path.join(folder, name), content, { mode: 0o600 });

async function api(method: string, address: string, body?: object) {
  const headers = { authorization: `Bearer ${token}` };
  return (await fetch(`${url}/api/v1${address}`, { method, headers, body: body ? JSON.stringify(body) : null })).json();
}

async function apply(document: object, options: OptionValues) {
  await write('plan.yaml', stringify(document));
  const [stdout, stderr]: [string[], string[]] = [[], []];
  const context = await testContext(folder);
  const code = await command.run(
    {
      ...context,
      environment: { SLIPWAY_TOKEN: token },
      print: (line) => stdout.push(line),
      tell: (line) => stderr.push(line),
    },
    ['plan.yaml'],
    { url, json: true, ...options },
  );
  expect([...stdout, ...stderr].join()).not.toMatch(/not-the-password|cli\.apply/);
  return { code, said: stderr.join('\n'), ...JSON.parse(stdout.join('\n')) };
}

const file = (name: string, schemaVersion: number, ssh: object = { credential: 'key' }) => ({
  schemaVersion,
  name,
  hosts: [
    {
      name: 'node-1',
      address: '127.0.0.1',

      ssh,
      roles: ['control-plane', 'etcd', 'worker'],
    },
  ],
  entry: { api: { kind: 'host' }, application: { kind: 'none' } },
  artifacts: { kind: 'online' },
});

async function stored(document: object): Promise<string> {
  const { planId } = await api('POST', '/plans', { name: 'draft', template: 'empty' });
  expect(await api('PUT', `/plans/${planId}`, { baseRevision: 1, plan: document })).toMatchObject({ revision: 2 });
  return planId;
}

test('apply lists the protections that a plan lacks before its first install', async () => {
  const modules = { storage: { kind: 'longhorn' }, rainbond: { kind: '6.x' } };
  const old = await apply({ ...file('new', 3), ...modules }, { 'dry-run': true });
  expect(old.missingProtections).toHaveLength(13);
  expect(old.said).toMatch(/kubernetes\.encryptSecrets: true\n.*can’t be added after the install/);
  expect((await apply({ ...file('new', 4), ...modules }, { 'dry-run': true })).missingProtections).toEqual([]);
});

test('an API client can remove a field that was filled in from the version 4 defaults', async () => {
  const address = `/plans/${await stored(file('edited', 4))}`;
  const { plan } = await api('GET', address);
  expect(plan).toMatchObject({ adminNetworks: ['host-subnets', 'slipway'], kubernetes: { encryptSecrets: true } });
  delete plan.adminNetworks;
  await api('PUT', address, { baseRevision: 2, plan });
  expect((await api('GET', address)).plan).toEqual(plan);
});

test('apply never adds new defaults to an installed cluster', async () => {
  const [cluster, host] = await Promise.all([FakeApi.open(), testHost()]);
  onTestFinished(async () => void (await Promise.all([cluster.close(), host.close()])));
  cluster.answer('/version', { gitVersion: 'v1.36.3' });
  cluster.list('/api/v1/nodes');
  const old = file('installed', 3, { port: host.port, credential: 'key' });
  const planId = await stored(old);
  await database.pool.query(
    `WITH made AS (INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by, finished_at)
       VALUES (gen_random_uuid(), $1, 1, 2, 'install', $2, '', 'succeeded', 'u1', now()) RETURNING id)
     INSERT INTO run_value (run_id, key, sealed, secret) SELECT id, 'output:admin-kubeconfig', $3, true FROM made`,
    [planId, { steps: [], hosts: [], watch: { kubeconfigOutput: 'admin-kubeconfig' } }, seal(cluster.kubeconfig())],
  );
  const exported = parse(planToYaml(migratePlan(old)));
  for (const document of [old, exported])
    expect(await apply(document, { 'dry-run': true })).toMatchObject({
      plan: { state: 'unchanged' },
      changes: [],
      missingProtections: [],
      errors: [],
    });

  const { adminNetworks: _, ...plan } = exported;
  expect(await apply(plan, { 'dry-run': true })).toMatchObject({
    code: 1,
    errors: [{ text: expect.stringMatching(/:\nadminNetworks: false$/) }],
  });
  expect(await api('PUT', `/plans/${planId}`, { baseRevision: 2, plan })).toMatchObject({ error: 'plan-defaults' });
  expect((await apply({ ...plan, adminNetworks: ['slipway'] }, { 'dry-run': true })).changes).toMatchObject([
    { path: 'adminNetworks' },
  ]);
});

test('apply stores only referenced credentials and verifies the host key before logging in', async () => {
  const [host, other] = await Promise.all([testHost({ password: 'right' }), testHost()]);
  onTestFinished(async () => void (await Promise.all([host.close(), other.close()])));
  await stored(file('keys', 4, { port: host.port }));
  const document = file('keys', 4, { port: host.port, credential: 'ops' });
  const names = async () => (await api('GET', '/credentials')).map(({ name }: { name: string }) => name).sort();
  const preview = await apply(document, { secrets: 'secrets', 'dry-run': true });
  expect(preview.said).toMatch(/ops is new.*Dry run/s);
  expect(preview.said).not.toContain('plan.ssh.credential');
  expect(await names()).toEqual(['key']);

  const line = ({ type, key } = host.pinned) => `[127.0.0.1]:${host.port} ${type} ${key}\n`;
  const withKeys = async (content: string, more: OptionValues = {}) => {
    await write('known', content);
    return (await apply(document, { secrets: 'secrets', 'known-hosts': 'known', yes: true, ...more })).said;
  };
  expect(await withKeys('')).toMatch(/Stored the credential ops.*were not accepted/s);
  expect(await names()).toEqual(['key', 'ops']);
  for (const content of [line(other.pinned), `${line()}@revoked ${line()}`])
    expect(await withKeys(content, { 'accept-new-host-keys': true })).toContain('lists a different key');
  expect([await api('GET', '/host-keys'), host.tried]).toEqual([[], []]);
  expect(await withKeys(line(other.pinned) + line())).toMatch(/matches revision 3.*ops will be updated/s);
  expect(host.tried).toContain('password');

  const sealed = async () => (await database.db.credential.findFirstOrThrow({ where: { name: 'ops' } })).sealed;
  await write('secrets', 'ops: { password: corrected }\n');
  await withKeys(line(), { 'dry-run': true });
  expect(unseal(await sealed())).toContain('not-the-password');
  await withKeys(line());
  expect(unseal(await sealed())).toContain('corrected');
});

test.each([
  ['succeeded', 0, [], expect.stringMatching(/\/api\/runs\/run-1\/kubeconfig$/)],
  ['failed', 1, [{ id: 'init/node-1', code: 'exit', message: 'disk full' }], null],
])('apply reports the result of a run that %s', async (state, code, failedSteps, kubeconfigUrl) => {
  canned = {
    check: { state: 'ready', hostKeys: [] },
    preflight: { report: { state: 'finished' } },
    review: { revision: 1, ready: true, findings: [] },
    install: { runId: 'run-1', number: 1 },
    'run-1': { state, failedSteps, finishedAt: 1, steps: 1, stepsDone: 1 },
  };
  onTestFinished(() => {
    canned = {};
  });
  const result = await apply({ ...file(state, 4), adminNetworks: false }, { yes: true });
  expect(result).toMatchObject({ code, run: { id: 'run-1', state, failedSteps }, kubeconfigUrl });
  const { plan } = await api('GET', `/plans/${result.plan.id}`);
  expect([plan.adminNetworks, plan.kubernetes.auditLog]).toEqual([undefined, true]);
});
