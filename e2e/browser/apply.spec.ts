import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from '@playwright/test';
import { testHost } from '../../lib/hosts/testing';
import { freePort } from '../../lib/hosts/testing/free-port';
import { existingPlan, oneNodeCluster, startForApply } from '../testing/apply';

/**
 * Tests `slipway apply` against a real Slipway server, stopping before the install. apply.lab.spec.ts covers installs.
 */
test.describe.configure({ mode: 'serial' });

let slipway: Awaited<ReturnType<typeof startForApply>>;
let cluster: Awaited<ReturnType<typeof oneNodeCluster>>;
/** The node has no SSH login, so its address is never contacted. */
const plan = (address = '198.51.100.11') => existingPlan('prod', `address: ${address}`);
const revisions = async () =>
  (await slipway.api('GET', '/plans')).map(({ name, revision }: Record<string, string>) => `${name} ${revision}`);

test.beforeAll(async () => {
  slipway = await startForApply();
  cluster = await oneNodeCluster('198.51.100.11');
  cluster.setReady(false);
});
test.afterAll(async () => {
  cluster?.api.close();
  await slipway?.stop();
});

test('apply reports a missing or invalid token, server URL or credential', async () => {
  const cases: [words: string[], env: object, code: number, text: string][] = [
    [[], { SLIPWAY_TOKEN: '' }, 2, 'No access token'],
    [[], { SLIPWAY_TOKEN: `${slipway.token}\nmore` }, 2, 'malformed'],
    [['--token-file', slipway.token], {}, 2, 'not the token'],
    [[`--token=${slipway.token}`], {}, 2, '--token'],
    [[], { SLIPWAY_TOKEN: `slipway_${'x'.repeat(64)}` }, 1, 'token'],
    [['--url', `http://ci:${slipway.token}@127.0.0.1`], {}, 2, 'without a path or a login'],
    [['--url', `http://127.0.0.1:${await freePort()}`], {}, 1, 'ECONNREFUSED'],
    [[], {}, 1, 'no credential named admin'],
  ];
  for (const [words, env, code, text] of cases)
    expect(await slipway.apply(plan(), ['--yes', ...words], { env })).toEqual({
      code,
      output: expect.stringContaining(text),
    });
  expect(await revisions()).toEqual([]);
});

test('saves nothing on a dry run, without a terminal, or when the user declines', async () => {
  const secret = { kind: 'kubeconfig', kubeconfig: cluster.api.kubeconfig() };
  await slipway.api('POST', '/credentials', { name: 'admin', secret });
  await writeFile(path.join(slipway.folder, 'token'), `${slipway.token}\n`);
  expect(await slipway.apply(plan(), ['--dry-run', '--token-file', 'token'], { env: { SLIPWAY_TOKEN: '' } })).toEqual({
    code: 0,
    output: expect.stringMatching(/Plan prod is new.*Dry run/s),
  });
  expect(await slipway.apply(plan(), [])).toEqual({ code: 2, output: expect.stringContaining('Use --yes') });
  expect(await slipway.apply(plan(), [], { answers: ['n'] })).toEqual({
    code: 1,
    output: expect.stringContaining('Cancelled'),
  });
  expect(await revisions()).toEqual([]);
});

test('a blocking preflight finding stops the install, and reapplying creates no new revision', async () => {
  const first = await slipway.apply(plan(), [], { answers: ['y'] });
  expect(first).toEqual({ code: 1, output: expect.stringMatching(/Saved revision 1.*\[node\.ready\].*is blocked/s) });
  const second = await slipway.apply(plan(), ['--yes', '--lang', 'zh']);
  expect(second).toEqual({ code: 1, output: expect.stringMatching(/与修订版 1 一致.*安装被阻止/s) });
  expect(await revisions()).toEqual(['prod 1']);
  expect(await slipway.api('GET', '/runs')).toEqual([]);
});

test('shows an edit as a diff, and saves it only without --dry-run', async () => {
  const { output } = await slipway.apply(plan('198.51.100.12'), ['--dry-run']);
  expect(output).toMatch(/hosts\.node1\n +- +address: 198\.51\.100\.11\n +\+ +address: 198\.51\.100\.12/);
  expect(await revisions()).toEqual(['prod 1']);
  await slipway.apply(plan('198.51.100.12'), ['--yes']);
  expect(await revisions()).toEqual(['prod 2']);
});

test('unknown host keys require --accept-new-host-keys even with --yes', async () => {
  const host = await testHost({ password: 'another one' });
  try {
    await slipway.api('POST', '/credentials', { name: 'ops', secret: { kind: 'password', password: 'wrong' } });
    const yaml = existingPlan('keys', `address: 127.0.0.1, ssh: { port: ${host.port}, credential: ops }`);
    expect(await slipway.apply(yaml, ['--yes'])).toEqual({
      code: 1,
      output: expect.stringMatching(/SHA256:.*were not accepted/s),
    });
    expect([await slipway.api('GET', '/host-keys'), host.tried]).toEqual([[], []]);
    expect(await slipway.apply(yaml, ['--yes', '--accept-new-host-keys'])).toEqual({
      code: 1,
      output: expect.stringMatching(/node1.*password/i),
    });
    expect(await slipway.api('GET', '/host-keys')).toHaveLength(1);
  } finally {
    await host.close();
  }
});

test('requires --plan-id when two plans have the same name', async () => {
  const { planId } = await slipway.api('POST', '/plans', { name: 'prod', template: 'empty' });
  expect(await slipway.apply(plan(), ['--yes'])).toEqual({ code: 1, output: expect.stringContaining(planId) });
  const { output } = await slipway.apply(plan(), ['--dry-run', '--plan-id', planId]);
  expect(output).toContain('differs from revision 1');
});
