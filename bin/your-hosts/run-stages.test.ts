import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RunFailure } from './operations';
import { resultFile } from './progress';
import { stageNames } from './result';
import { runStages, type Stages } from './run-stages';
import type { Session } from './session';
import { inputFolder, testSession } from './testing';

async function run(session: Session, own: Partial<Stages> = {}) {
  const ran: string[] = [];
  const stages = Object.fromEntries(stageNames.map((name) => [name, async () => void ran.push(name)]));
  const code = await runStages(session, { ...stages, ...own } as Stages);
  return { code, ran, result: readFileSync(resultFile(session.folder), 'utf8') };
}
const noPlans = { 'GET /plans': [] };

test('a failure stops before the reset and writes a result, and the next attempt continues there', async () => {
  const folder = inputFolder();
  const session = await testSession(noPlans, folder);
  const step = { id: 'save-volume/node-2', code: 'act-failed', message: '127.0.0.2 refused ssh-password' };
  session.progress.drill = [Object.assign({ probes: [] }, { host: 'node-1' })];
  session.plan.kubernetes.version = '127.0.0.9';
  const first = await run(session, { backup: () => Promise.reject(new RunFailure(step.message, [step])) });
  expect(first).toMatchObject({ code: 1, ran: ['install', 'deploy', 'drill'] });
  expect(JSON.parse(first.result)).toMatchObject({
    plan: { storage: 'longhorn', source: 'online', overrides: false, rainbond: expect.stringMatching(/^v6/) },
    stages: { backup: { state: 'failed', failedSteps: [{ action: 'save-volume', code: 'act-failed' }] } },
  });
  expect(first.result).not.toMatch(/127\.|node-|trial|password|\w{32}/);

  const second = await run(await testSession(noPlans, folder));
  expect(second).toMatchObject({ code: 0, ran: ['backup', 'reset', 'restore', 'verify'] });
  expect(JSON.parse(second.result).stages.backup).toMatchObject({ state: 'passed', attempts: 2, failedSteps: [] });
});

test('--until stops after its stage, also if that has passed before', async () => {
  const session = await testSession(noPlans);
  session.options.until = 'deploy';
  expect(await run(session)).toMatchObject({ code: 0, ran: ['install', 'deploy'] });
  expect(await run(session)).toMatchObject({ code: 0, ran: [] });
});

test('refuses a stored plan of the same name', async () => {
  const session = await testSession({ 'GET /plans': [{ name: 'trial' }] });
  await expect(run(session)).rejects.toThrow('already has a plan named trial');
  expect(session.progress.stages).toEqual({});
});

test('doesn’t reset a plan that gained an unconfirmed host during the test', async () => {
  const { plan } = await testSession({});
  const session = await testSession({ 'GET /plans/p': { plan, installed: true } });
  session.progress.planId = 'p';
  const backup = async () => void plan.hosts.push(...plan.hosts.map((host) => ({ ...host, address: '127.0.0.9' })));
  await expect(run(session, { backup })).rejects.toThrow('other hosts');
  expect(Object.keys(session.progress.stages).at(-1)).toBe('backup');
});
