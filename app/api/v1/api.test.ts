import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Validator } from '@seriousme/openapi-schema-validator';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { z } from 'zod';
import { actions, routes, operations as table } from '@/lib/auth/access';
import { createToken } from '@/lib/auth/access-token';
import type { Permission, SessionUser } from '@/lib/auth/permissions';
import { operations as clusterOperations } from '@/lib/operations/registry';
import { sshEndpointOfHost } from '@/lib/plan/place';
import { sampleBundle, sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import { saveFacts } from '@/lib/store/facts';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { reference } from '../openapi.json/reference';
import { documentedDownloadRoutes } from '../openapi.json/released-routes';
import { DELETE, GET, POST, PUT } from './[...path]/route';
import { operations } from './operations';

const language = vi.hoisted(() => ({ now: 'en' as 'en' | 'zh' }));
vi.mock('next/cache', () => ({ revalidatePath: () => {} }));
vi.mock('next-intl/server', async () => {
  const { createTranslator } = await import('next-intl');
  const { readMessages } = await import('@/lib/i18n/messages');
  return {
    getLocale: async () => language.now,
    getTranslations: async () => createTranslator({ locale: language.now, messages: await readMessages(language.now) }),
  };
});
// Mocked because a real bundle is several gigabytes.
const manifests = { 'manifests/kube-flannel.yml': readFileSync('lab/kube-flannel.yml', 'utf8') };
const bundle = { folder: '/srv/bundle', index: { ...sampleBundle(), manifests }, problems: [] };
vi.mock('@/lib/artifacts/read-bundle', () => ({ readBundle: async () => bundle }));

// These tests compile the install runbook several times, which is slow on a busy machine.
vi.setConfig({ testTimeout: 60_000 });

let database: TestDatabase;
let token: string;
const wei: SessionUser = { id: 'u1', name: 'Wei', email: 'wei@example.test', role: 'operator' };

async function tokenFor(...permissions: Permission[]): Promise<string> {
  const made = await createToken(wei, { name: 'nightly', permissions, expiresAt: new Date(Date.now() + 3_600_000) });
  return made?.token ?? expect.fail('refused');
}

beforeAll(async () => {
  database = await testDatabase();
  await database.db.user.create({ data: wei });
  await database.db.credential.create({ data: { id: 'ops-key', name: 'ops-key', kind: 'private-key', sealed: '' } });
  token = await tokenFor('plan:read', 'plan:write', 'run:read', 'run:start');
});
afterAll(() => database.close());

const handlers = { GET, POST, PUT, DELETE };

async function call(door: string, body?: unknown, as = token) {
  const [method = 'GET', path = ''] = door.split(' ');
  const request = new Request(`http://console.test/api/v1${path}`, {
    method,
    headers: { authorization: `Bearer ${as}` },
    ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  });
  const response = await handlers[method as keyof typeof handlers](request, undefined);
  return { status: response.status, body: await response.json() };
}

/** Returns an operation's documented response schema. */
const answerOf = (name: string): z.ZodType =>
  operations.find((operation) => operation.name === name)?.answer ?? expect.fail(name);

test('the access table lists each API operation under a unique name with its permission', () => {
  const asked = operations.map(({ method, path, definition }) => [`${method} ${path}`, definition.permission]);
  expect(Object.fromEntries(asked)).toEqual(table);
  expect(new Set(operations.map(({ name }) => name)).size).toBe(operations.length);
});

test('exposes every server action except those for sessions and tokens', async () => {
  const known = new Set(operations.map(({ definition }) => definition));
  const missing: string[] = [];
  for (const [door, needed] of Object.entries(actions)) {
    const [file = '', name = ''] = door.split('#');
    if (needed === 'public') continue;
    const module = await import(/* @vite-ignore */ path.resolve(file));
    if (!known.has(module[name].definition)) missing.push(name);
  }
  expect(missing).toEqual(['signOut', 'createAccessToken', 'revokeAccessToken']);
});

test('an API client can create, review and install a plan', async () => {
  const made = await call('POST /plans', { name: 'prod', template: 'three-hosts' });
  expect(made).toMatchObject({ status: 200, body: { planId: expect.any(String) } });
  const { planId } = made.body;
  const plan = samplePlan();
  const facts = sampleFactsOf(plan);
  for (const host of plan.hosts) await saveFacts(sshEndpointOfHost(host), facts[host.name] ?? expect.fail(host.name));
  expect((await call(`PUT /plans/${planId}`, { baseRevision: 1, plan })).body).toMatchObject({ revision: 2 });
  const late = await call(`PUT /plans/${planId}`, { baseRevision: 1, plan });
  expect(late).toMatchObject({ status: 409, body: { error: 'plan-conflict', values: { found: 2, by: 'Wei' } } });
  expect(late.body.message).toBe(
    'Wei saved revision 2 in the meantime. Fetch the plan again, reapply your change, and send that revision as baseRevision.',
  );

  const { body: review } = await call(`GET /plans/${planId}/review`);
  expect(answerOf('reviewPlan').parse(review)).toMatchObject({ revision: 2, ready: true });
  for (const { title, detail } of review.findings) expect(`${title}${detail}`).not.toMatch(/findings\.|checks-/);
  const { revision, runbookSha256 } = review;
  const { body: preview } = await call(`POST /plans/${planId}/operations/install/preview`);
  expect(answerOf('previewOperation').parse(preview)).toMatchObject({ hosts: plan.hosts.map(({ name }) => name) });
  const started = await call(`POST /plans/${planId}/install`, { revision, runbookSha256 });
  expect(started).toMatchObject({ status: 200, body: { number: 1 } });
  const again = await call(`POST /plans/${planId}/install`, { revision, runbookSha256 });
  expect(again).toMatchObject({ status: 409, body: { error: 'cluster-busy' } });

  expect(await call(`GET /plans/${planId}/cluster`)).toMatchObject({ status: 404, body: { error: 'no-cluster' } });

  const { runId } = started.body;
  const run = await call(`GET /runs/${runId}`);
  expect(answerOf('getRun').parse(run.body)).toMatchObject({ id: runId, state: 'queued', finishedAt: null });
  expect((await call(`GET /runs/${runId}/lines?after=0&limit=10`)).body).toEqual([]);
  expect(answerOf('listRuns').parse((await call(`GET /runs?planId=${planId}`)).body)).toHaveLength(1);
  expect(answerOf('listPlans').parse((await call('GET /plans')).body)).toHaveLength(1);
  expect(answerOf('getPlan').parse((await call(`GET /plans/${planId}`)).body)).toMatchObject({ revision: 2 });

  const events = await database.db.auditEvent.findMany({ orderBy: { id: 'asc' } });
  expect(events.map(({ action }) => action)).toEqual(['plan.create', 'plan.save', 'run.start']);
  for (const event of events) expect(event).toMatchObject({ userId: 'u1', data: { token: 'nightly' } });
});

test('errors include the actual value, the expected value and a remedy', async () => {
  expect(await call('GET /plans/none')).toMatchObject({ status: 404, body: { error: 'no-such-plan' } });
  expect(await call('GET /plan')).toMatchObject({ status: 404, body: { error: 'no-such-address' } });
  expect(await call('PUT /plans')).toEqual({
    status: 405,
    body: {
      error: 'method-not-allowed',
      message: 'The method PUT isn’t allowed. This endpoint supports GET, POST.',
      values: { found: 'PUT', needed: 'GET, POST' },
    },
  });
  expect((await call('POST /plans', '{"name"')).body.error).toBe('body-not-json');
  expect((await call('POST /plans', [])).body.message).toContain('{"name": "prod"}');
  expect((await call('POST /plans', { nmae: 'x' })).body.message).toBe(
    'Unknown fields: nmae. Valid fields: name, template, rainbond, exampleRacks, answers.',
  );
  expect(await call('GET /runs?limit=many')).toMatchObject({
    status: 400,
    body: { error: 'invalid-input', fields: { limit: 'Invalid input: expected number, received string' } },
  });
  language.now = 'zh';
  const chinese = await call('POST /plans', { name: 1, template: 'three-hosts' });
  language.now = 'en';
  expect(chinese.body.fields.name).toMatch(/无效输入/);
});

test('a token is limited to its permissions', async () => {
  const reader = await tokenFor('plan:read');
  expect((await call('GET /plans', undefined, reader)).status).toBe(200);
  expect(await call('POST /plans', { name: 'x', template: 'three-hosts' }, reader)).toEqual({
    status: 403,
    body: {
      error: 'forbidden',
      message: 'This request requires the permission plan:write, which the account or its access token doesn’t have.',
      values: { needed: 'plan:write' },
    },
  });
  expect(await call('GET /plans', undefined, 'slipway_x')).toMatchObject({
    status: 401,
    body: { error: 'token-invalid', message: expect.stringContaining('Create a new one') },
  });
});

test('the API reference is valid OpenAPI 3.1 and covers every route for API clients', async () => {
  const document = reference(operations, 'https://slipway.example.com');
  const validator = new Validator();
  expect(await validator.validate(structuredClone(document))).toEqual({ valid: true });
  expect(validator.version).toBe('3.1');
  expect(() => validator.resolveRefs()).not.toThrow();
  const internal = ['/api/auth/', '/api/v1/', '/api/openapi.json'];
  const released = Object.keys(routes).filter(
    (door) => door.includes(' /api/') && !internal.some((start) => door.includes(start)),
  );
  expect(Object.keys(documentedDownloadRoutes).sort()).toEqual(released.sort());
  // Large schemas must not be duplicated.
  expect(JSON.stringify(document).length).toBeLessThan(200_000);
  expect(JSON.stringify(document)).toContain('{"$ref":"#/components/schemas/Plan"}');
});

test.each([
  ['POST operations/reset/preview', { form: { only: 'node-3' } }, 'form.only', 'form.skip'],
  ['POST operations/reset', { form: { skip: '', Skip: 'a' }, runbookSha256: '0'.repeat(64) }, 'form.Skip', 'form.skip'],
  ['POST operations/restart-hosts/preview', { form: { hosts: ['a'] } }, 'form.hosts', 'form.only, form.accept'],
  ['POST operations/reset/preview', { form: { form: { skip: 'a' } } }, 'form.form', 'form.skip'],
  ['POST operations/reset/preview', '{"form":{"__proto__":"a"}}', 'form.__proto__', 'form.skip'],
  ['POST operations/reset/preview', { skip: 'a' }, 'skip', 'form'],
  ['POST operations/reset/preview?skip=a', {}, 'skip', 'form'],
  ['POST operations/install/preview', { form: { host: 'a' } }, 'form.host', '-'],
  ['POST console-move/preview', { form: { node: 'a' } }, 'form.node', 'form.host'],
  ['POST console-move', { form: { node: 'a' } }, 'form.node', 'form.host'],
])('%s rejects the unknown field in %j and lists the valid fields', async (route, body, found, known) => {
  expect(await call(route.replace(' ', ' /plans/none/'), body)).toMatchObject({
    status: 400,
    body: { error: 'unknown-fields', values: { found }, message: expect.stringContaining(known) },
  });
});

test('every operation accepts all fields of its own form', async () => {
  for (const { name, form } of Object.values(clusterOperations)) {
    const { body } = await call(`POST /plans/none/operations/${name}/preview`, { form: form.parse({}) });
    expect(body.error, name).toBe('no-such-plan');
  }
});

test('the API reference documents every form field', () => {
  const document = reference(operations, '/');
  for (const { name, form } of Object.values(clusterOperations)) {
    const fields = Object.entries(form.parse({})).map(([field, usual]) => [
      field,
      { default: usual, description: expect.stringMatching(/^(?!operations\.)[^{<]{4,}$/) },
    ]);
    const schema = { additionalProperties: false, properties: Object.fromEntries(fields) };
    expect.soft(document.components).toMatchObject({ schemas: { [`Form-${name}`]: schema } });
    expect(JSON.stringify(document.paths)).toContain(`/Form-${name}"`);
  }
});

test.each(['drill', 'restart-hosts', 'upgrade-kubernetes', 'remove-host', 'back-up-platform'])(
  'a rejected %s returns its error code and the reason shown in the UI',
  async (name) => {
    const { planId } = (await call('POST /plans', { name, template: 'three-hosts' })).body;
    const address = `POST /plans/${planId}/operations/${name}`;
    for (const { body } of [await call(`${address}/preview`), await call(address, { runbookSha256: '0'.repeat(64) })]) {
      expect(body).toMatchObject(
        name === 'remove-host' ? { error: 'removal-refused' } : { error: 'not-compiled', message: body.why.message },
      );
      expect(body.why.code).toBe('no-cluster');
      expect(body.why.message).toMatch(/not installed yet|no cluster yet/);
    }
  },
);
