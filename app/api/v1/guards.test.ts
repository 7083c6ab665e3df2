import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { Client } from 'pg';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createToken, revokeToken } from '@/lib/auth/access-token';
import { authEndpoint } from '@/lib/auth/endpoint';
import { inspectInvitation } from '@/lib/auth/invitation';
import { inspectPasswordLink } from '@/lib/auth/new-password';
import { createOwner, makeOwnerToken } from '@/lib/auth/owner-link';
import { type Permission, permissions, permissionsOf, type SessionUser } from '@/lib/auth/permissions';
import { clientAddressHeader } from '@/lib/auth/request-headers';
import { restrictAdmin } from '@/lib/kubeconfigs/restriction';
import { samplePlan } from '@/lib/plan/samples';
import { type Plan, planSchema } from '@/lib/plan/schema';
import { stopQueue } from '@/lib/runs/worker/queue';
import { passiveRestriction } from '@/lib/store/passive';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { admit } from '@/server/admit';
import { GET as regionConfig } from '../plans/[planId]/region-config/route';
import { GET as adminKubeconfig } from '../runs/[runId]/kubeconfig/route';
import { POST as api } from './[...path]/route';
import { operations } from './operations';

vi.mock('next/cache', () => ({ revalidatePath: () => {} }));
vi.mock('next-intl/server', async () => {
  const messages = await (await import('@/lib/i18n/messages')).readMessages('en');
  const translate = (await import('next-intl')).createTranslator({ locale: 'en', messages });
  return { getLocale: async () => 'en', getTranslations: async () => translate };
});
vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

/** The route handlers behind a real HTTP server, without Next.js. */
async function handle(incoming: IncomingMessage): Promise<Response> {
  const { method, url = '' } = incoming;
  const body = method === 'GET' ? null : await buffer(incoming);
  const request = new Request(origin + url, { method, headers: incoming.headers as Record<string, string>, body });
  return url.startsWith('/api/auth') ? authEndpoint(request) : api(request, undefined);
}
const server = createServer({ keepAliveTimeout: 600_000 }, (incoming, response) =>
  admit(incoming, response, async () => {
    const answer = await handle(incoming);
    response
      .setHeaders(answer.headers)
      .writeHead(answer.status)
      .end(await answer.text());
  }),
);

const login = { email: 'owner@example.test', password: 'correct horse battery' };
let database: TestDatabase;
let origin: string;
let owner: SessionUser;
let admin: Record<string, string>;
let editor: Record<string, string>;

async function tokenFor(...granted: Permission[]) {
  const expiresAt = new Date(Date.now() + 3_600_000);
  const { id, token } =
    (await createToken(owner, { name: 'script', permissions: granted, expiresAt })) ?? expect.fail();
  return { id, headers: { authorization: `Bearer ${token}` } };
}

beforeAll(async () => {
  vi.stubEnv('SLIPWAY_MASTER_KEY', Buffer.alloc(32, 1).toString('base64'));
  database = await testDatabase();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const created = await createOwner((await makeOwnerToken()) ?? '', { name: 'Owner', ...login });
  owner = { id: created?.id ?? '', name: 'Owner', email: login.email, role: 'owner' };
  admin = (await tokenFor(...permissions)).headers;
  editor = (await tokenFor('plan:read', 'plan:write', 'host:connect', 'run:start')).headers;
});
beforeEach(async () => void (await database.pool.query('TRUNCATE audit_event, "rateLimit", session')));
afterAll(async () => {
  server.close().closeAllConnections();
  vi.unstubAllEnvs();
  await stopQueue();
  await database.close();
});

async function call(route: string, body?: unknown, headers = admin) {
  const [method, path = ''] = route.split(' ');
  const response = await fetch(`${origin}/api${path.startsWith('/auth') ? '' : '/v1'}${path}`, {
    method,
    headers: { origin, 'content-type': 'application/json', ...headers },
    body: JSON.stringify(body),
  });
  return { status: response.status, headers: Object.fromEntries(response.headers), body: await response.json() };
}
const events = (action: string) => database.db.auditEvent.findMany({ where: { action }, orderBy: { id: 'asc' } });
const planWith = (fields: object) => planSchema.parse({ ...samplePlan(), ...fields });
const stored = async (document = samplePlan()) => (await createPlan({ document, userId: owner.id })).planId;
const save = async (plan: Plan, as = admin, before?: Plan) =>
  call(`PUT /plans/${await stored(before)}`, { baseRevision: 1, plan }, as);

describe('input validation', () => {
  test.each([
    ['too long', 'x'.repeat(64)],
    ['far too long', 'x'.repeat(1e6)],
    ['with NUL', 'a\0'],
    ['with a lone surrogate', 'a\ud800'],
    ['with a placeholder', '@{secret:x}'],
  ])('a plan name %s returns 400 on create, save and import', async (_what, name) => {
    expect((await call('POST /plans', { name, template: 'three-hosts' })).status).toBe(400);
    expect((await save(planWith({ name }))).status).toBe(400);
    const file = { text: JSON.stringify(planWith({ hosts: [] })), filename: 'plan.yaml', choices: [] };
    expect((await call('POST /plans/import', { ...file, name })).status).toBe(400);
    expect((await call('POST /plans/import', { ...file, name: 'fine' })).status).toBe(200);
  });

  test('returns 400 for values that PostgreSQL cannot store', async () => {
    const planId = await stored();
    const answers = [
      await call('POST /credentials', { name: 'a\0', secret: { kind: 'password', password: 'x' } }),
      await call('POST /links', { role: 'viewer', label: '\udc00' }),
      await call('GET /runs/a%00'),
      await call('GET /runs/a/lines?after=99999999999'),
      await call(`GET /plans/${planId}/revisions/99999999999`),
      await call(`PUT /plans/${planId}`, { baseRevision: 2 ** 31, plan: samplePlan() }),
      await call('DELETE /host-keys', { way: '', address: 'a', port: 2 ** 31 }),
    ];
    expect(answers.map(({ status }) => status)).toEqual(answers.map(() => 400));
  });

  test('an existing value over the length limit stays valid unless it grows', async () => {
    const long = (length: number) => planWith({ database: { kind: 'external', declared: 'x'.repeat(length) } });
    expect((await call(`GET /plans/${await stored(long(9000))}`)).body.plan).toEqual(long(9000));
    expect((await save({ ...long(9000), name: 'other' }, admin, long(9000))).status).toBe(200);
    expect((await save(long(8000), admin, long(9000))).status).toBe(200);
    expect((await save(long(9001), admin, long(9000))).body.message).toBe(
      'database.declared has 9,001 characters. Shorten it to 4,096 or fewer.',
    );
  });

  test('every GET for an unknown plan returns 404', async () => {
    const readings = operations.filter(({ method, path }) => method === 'GET' && path.includes('{planId}'));
    expect(readings.length).toBeGreaterThan(8);
    for (const { path } of readings)
      expect((await call(`GET ${path.replace(/\{\w+\}/g, '1')}`)).status, path).toBe(404);
  });
});

describe('stored passwords', () => {
  const password = async (service?: string): Promise<string> =>
    (await call('POST /credentials', { name: randomUUID(), service, secret: { kind: 'password', password: 'x' } })).body
      .id;
  /** Use the test's own server as the destination, so that a broken guard can't send the password elsewhere. */
  const own = () => ({ address: '127.0.0.1', port: Number(new URL(origin).port) });
  const host = (credential: string) => ({ name: 'a', address: own().address, ssh: { credential, port: own().port } });
  const mirror = (credential: string, more = {}) => ({
    artifacts: { kind: 'online', sources: { logins: { 'mirror.test': { credential } }, ...more } },
  });
  const mysql = (credential: string) => ({ database: { kind: 'external', host: 'db.test', credential } });

  test('the first use of a password restricts it to that service and is audited', async () => {
    const credential = await password();
    expect((await save(planWith({ hosts: [host(credential)] }))).status).toBe(200);
    const chart = { rainbond: { kind: '6.x', chart: { kind: 'repository', url: origin, credential } } };
    for (const use of [mirror(credential), mysql(credential), chart, { registry: { kind: 'external', credential } }])
      expect(await save(planWith(use))).toMatchObject({ status: 400, body: { error: 'credential-service' } });
    const place = {
      kind: 's3',
      endpoint: origin,
      region: 'r',
      bucket: 'abc',
      prefix: '',
      accessKey: 'k',
      credential,
      pathStyle: true,
    };
    const planId = await stored();
    for (const route of [`PUT /plans/${planId}/copies`, `POST /plans/${planId}/copies/try`])
      expect((await call(route, { place })).body.error).toBe('credential-service');
    expect(await events('credential.use')).toMatchObject([
      { subject: `credential:${credential}`, data: { service: 'ssh', addresses: [new URL(origin).host] } },
    ]);
  });

  test('password restrictions also apply to hosts outside any plan', async () => {
    expect((await call('POST /hosts/check', { host: host(await password('database')) })).body.error).toBe(
      'credential-service',
    );
    expect((await call('POST /hosts/check', { host: host(await password('ssh')) }, editor)).body.error).toBe(
      'credential-destination',
    );
  });

  test('sending a password to a new address or route requires credential:write', async () => {
    const credential = await password('registry');
    const plan = planWith(mirror(credential));
    expect((await save(plan, editor)).status).toBe(403);
    expect((await save(plan)).status).toBe(200);
    expect((await save(plan, editor)).status).toBe(200);
    const changes = [
      { logins: { 'other.test': { credential } } },
      { proxy: { http: origin } },
      { ca: 'other' },
      { mirrors: { 'docker.io': ['http://mirror.test'] } },
    ];
    for (const change of changes)
      expect((await save(planWith(mirror(credential, change)), editor, plan)).body.error).toBe(
        'credential-destination',
      );
  });

  test('a password that an existing plan shares between services remains usable', async () => {
    const credential = await password('ssh');
    const plan = planWith({ hosts: [host(credential)], ...mysql(credential) });
    expect((await save({ ...plan, name: 'other' }, editor, plan)).status).toBe(200);
  });
});

describe('sign-in', () => {
  const signIn = (body: object, address = '192.0.2.1') =>
    call('POST /auth/sign-in/email', body, { [clientAddressHeader]: address });
  const wrong = { ...login, password: 'not the password' };
  beforeEach(() => {
    // Freeze the clock, so that the per-minute rate limits don't reset on a slow machine.
    vi.useFakeTimers({ toFake: ['Date'] });
    return () => void vi.useRealTimers();
  });

  test('failed sign-ins are audited and rate-limited without blocking other users at the same IP address', async () => {
    const guess = { ...wrong, email: 'viewer@example.test' };
    const answers = await Promise.all(Array.from({ length: 13 }, () => signIn(guess)));
    expect(answers.map(({ status }) => status).sort()).toEqual([...Array(10).fill(401), 429, 429, 429]);
    expect((await signIn({ ...guess, email: 'VIEWER@example.test' })).headers['x-retry-after']).toBe('60');
    expect((await signIn(login)).status).toBe(200);
    await signIn({ ...wrong, email: wrong.password });
    const failures = (await events('session.fail')).map(({ data }) => data);
    expect(failures).toHaveLength(12);
    expect(failures[0]).toMatchObject({ email: guess.email, address: '192.0.2.1' });
    expect(JSON.stringify(failures)).not.toContain(wrong.password);
    vi.setSystemTime(Date.now() + 60_000);
    expect((await signIn(guess)).status).toBe(401);
  });

  test('the per-account rate limit exempts only IP addresses with an existing session', async () => {
    await signIn(login);
    // Without a password the attempt fails before the slow hash.
    for (let host = 10; host < 40; host++) await signIn({ email: login.email }, `192.0.2.${host}`);
    expect((await signIn(login, '192.0.2.99')).status).toBe(429);
    expect((await signIn(login)).status).toBe(200);
  });

  test('audits both successful and failed password changes', async () => {
    const cookie = (await signIn(login)).headers['set-cookie']?.split(';')[0] ?? '';
    for (const { password } of [wrong, login])
      await call('POST /auth/change-password', { currentPassword: password, newPassword: login.password }, { cookie });
    for (const action of ['password.fail', 'password.change'])
      expect(await events(action)).toMatchObject([{ userId: owner.id }]);
  });
});

test('links become invalid when the token that created them expires or is revoked', async () => {
  const { id, headers } = await tokenFor('people:write');
  const invitation = (await call('POST /links', { role: 'owner', label: '' }, headers)).body.token;
  const reset = (await call(`POST /people/${owner.id}/password-link`, {}, headers)).body.token;
  const links = (now?: Date) => Promise.all([inspectInvitation(invitation, now), inspectPasswordLink(reset, now)]);
  expect(await links()).toEqual([{ role: 'owner' }, { email: login.email }]);
  expect(await links(new Date(Date.now() + 7_200_000))).toEqual([{ problem: 'expired' }, { problem: 'expired' }]);
  await revokeToken(owner, id);
  expect(await links()).toEqual([{ problem: 'unknown' }, { problem: 'unknown' }]);
  expect((await call('GET /links', undefined, headers)).status).toBe(401);
});

test('returns 503 with Retry-After during a database outage without invalidating the token', async () => {
  await stopQueue();
  const name = new URL(database.url).pathname.slice(1);
  const postgres = new Client({ connectionString: new URL('/postgres', database.url).href });
  await postgres.connect();
  onTestFinished(() => postgres.end());
  await postgres.query(`ALTER DATABASE ${name} ALLOW_CONNECTIONS false`);
  await postgres.query('SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity WHERE datname = $1', [name]);
  const answers = [await call('GET /plans'), await call('POST /auth/sign-in/email', login, {})];
  await postgres.query(`ALTER DATABASE ${name} ALLOW_CONNECTIONS true`);
  for (const answer of answers)
    expect(answer).toMatchObject({
      status: 503,
      headers: { 'retry-after': '5' },
      body: { error: 'database-unavailable' },
    });
  expect((await call('GET /plans')).status).toBe(200);
});

test.each([
  ['admin kubeconfig', adminKubeconfig],
  ['region configuration', regionConfig],
])('an owner’s token with the operator role is refused the restricted %s', async (_name, download) => {
  const params = Promise.resolve({ planId: await stored(), runId: randomUUID() });
  const statusFor = async (headers: typeof admin) =>
    (await download(new Request(origin, { headers }), { params })).status;
  const operator = (await tokenFor(...permissionsOf('operator'))).headers;
  // The plan has no cluster, so a permitted request finds nothing.
  expect(await statusFor(operator)).toBe(404);
  await restrictAdmin(true);
  onTestFinished(() => restrictAdmin(false));
  expect([await statusFor(operator), await statusFor(admin)]).toEqual([403, 404]);
});

async function makePassiveCopy() {
  await database.db.restriction.create({ data: { name: passiveRestriction } });
  await database.db.pausedSchedule.create({
    data: { planId: await stored(), name: 'certificates', settings: { hour: 3, zone: 'UTC' } },
  });
}

test('an operator resumes the schedules of a passive copy, which stays passive until an owner resumes it', async () => {
  await makePassiveCopy();
  expect((await call('POST /instance/resume', {}, editor)).status).toBe(403);
  expect((await call('POST /schedules/resume', {}, editor)).body).toEqual({ resumed: 1 });
  expect((await call('GET /instance')).body).toEqual({ passive: true });
  expect((await call('POST /instance/resume', {})).body).toEqual({ resumed: 0 });
  expect((await call('GET /instance')).body).toEqual({ passive: false });
});

test.each(['POST /instance/resume', 'POST /schedules/resume'])('an owner ends passive mode with %s', async (route) => {
  await makePassiveCopy();
  await call('POST /schedules/resume', { planId: 'mistyped' });
  expect((await call('GET /instance', undefined, editor)).body).toEqual({ passive: true });
  expect((await call(route, {})).body).toEqual({ resumed: 1 });
  expect((await call(route, {})).body).toEqual({ resumed: 0 });
  expect((await call('GET /instance')).body).toEqual({ passive: false });
  expect(await events('backup.resume')).toHaveLength(1);
});
