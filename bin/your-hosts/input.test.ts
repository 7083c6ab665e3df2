import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { testContext } from '@/cli/testing';
import { aliases, scenarios } from '@/e2e/scenarios';
import { templateFile } from '@/lib/plan/template-file';
import { readInput } from './input';
import { answers, files, inputFolder, planText } from './testing';

const read = async (args: string[], plan = planText, typed: string | null = 'trial') =>
  readInput(await testContext(inputFolder(plan)), args, async () => typed);

test('accepts the first template with the cluster’s name, typed or passed', async () => {
  expect((await read(files)).plan.storage.kind).toBe('longhorn');
  expect((await read([...files, '--erase', 'trial'], planText, null)).folder).toMatch(/your-hosts-trial$/);
});

test.each([null, '', 'yes', 'Trial'])('refuses the confirmation %j', async (typed) => {
  await expect(read(files, planText, typed)).rejects.toThrow('Not confirmed');
});

test.each([
  [[], 'usage:'],
  [['plan.yaml'], '--secrets is missing'],
  [[...files, '--yes'], 'Invalid arguments'],
  [[...files, '--erase', 'prod'], 'Not confirmed'],
  [[...files, '--until', 'bakup'], 'bakup is invalid'],
  [[...files, '--drill-hosts', 'node-1,node-9'], 'node-9 is invalid'],
  [[...files, '--image-archive', 'none.tar'], 'ENOENT'],
  [[...files, '--image-archive', '.'], 'EISDIR'],
  [[...files, '--image-archive', 'a', '--image', 'b'], 'together'],
])('refuses the arguments %j', async (args, message) => {
  await expect(read(args)).rejects.toThrow(message);
});

test.each([
  ['no address: node-1, node-2, node-3', templateFile('trial', 'rainbond-three-hosts')],
  ['Rainbond 6.x', templateFile('trial', 'three-hosts', answers)],
  ['no SSH login for node-1.', planText.replace('credential: ops', 'credential: other')],
  ['--image-archive', planText.replace('kind: online', 'kind: bundle')],
])('refuses a plan with the message "%s"', async (message, plan) => {
  await expect(read(files, plan)).rejects.toThrow(message);
});

test('the command connects only after the confirmation', async () => {
  let connections = 0;
  const server = createServer((socket) => {
    connections += 1;
    socket.once('data', () => socket.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const SLIPWAY_URL = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const env = { ...process.env, SLIPWAY_URL, SLIPWAY_TOKEN: 'token', SLIPWAY_CALLED_FROM: inputFolder() };
  const run = (...more: string[]) =>
    promisify(execFile)(process.execPath, ['--import', 'tsx', 'bin/your-hosts.ts', ...files, ...more], { env });
  await expect(run()).rejects.toMatchObject({ code: 2, stderr: expect.stringContaining('node-3  127.0.0.3') });
  expect(connections).toBe(0);
  await expect(run('--erase', 'trial')).rejects.toMatchObject({ code: 1 });
  expect(connections).toBeGreaterThan(0);
});

test('your-hosts is not among the scenarios that can be selected automatically', () => {
  expect([...scenarios, ...aliases].flatMap(({ name, command }) => [name, ...command])).not.toContain('your-hosts');
});
