import { expect, test, vi } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import type { CommandContext } from '../command';
import type { Secrets } from '../preflight/secrets-file';
import { newCredentials, storeCredentials } from './new-credentials';

const plan = samplePlan(({ hosts }) => {
  for (const host of hosts) host.ssh.credential = 'ops';
});
const secret = { kind: 'password', password: 'corrected' } as const;
const secrets: Secrets = new Map([['ops', { login: { secret }, service: null, certificate: null }]]);
const context = { translate: String, tell: () => {}, print: () => {} } as unknown as CommandContext;

test.each([
  ['p', 'p', [['PUT', '/credentials/c1', { name: 'ops', secret }]]],
  ['other', 'p', []],
  [null, 'p', []],
  [undefined, undefined, []],
])('a credential that is replaceable for %s, applied with the plan %s', async (replaceableFor, planId, requests) => {
  const api = { url: '', get: vi.fn(), send: vi.fn(), pause: vi.fn() };
  const stored = [{ id: 'c1', name: 'ops', kind: secret.kind, replaceableFor }];
  await storeCredentials(context, api, newCredentials(context, plan, secrets, stored, planId));
  expect(api.send.mock.calls).toEqual(requests);
});
