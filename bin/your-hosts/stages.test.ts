import { expect, test, vi } from 'vitest';
import { stages, takeBackup } from './stages';
import { testSession } from './testing';

const ended = (state: string) => ({ state, number: 1, finishedAt: 1, steps: 1, stepsDone: 1, failedSteps: [] });

async function sessionFor(operation: string, routes: object, runId?: string) {
  const session = await testSession({
    'GET /runs?planId=p': [],
    [`POST /plans/p/operations/${operation}/preview`]: {},
    [`POST /plans/p/operations/${operation}`]: { runId: 'new', number: 2 },
    'GET /runs/new': ended('succeeded'),
    ...routes,
  });
  Object.assign(session.progress, { planId: 'p', runId });
  return session;
}

const backupSession = (partial: boolean, method?: string, snapshots = true) =>
  sessionFor('back-up-platform', {
    'GET /plans/p/backups': { backups: [{ id: partial ? 'older' : 'new' }] },
    'GET /plans/p/backups/volumes': { volumes: [{ namespace: 'default', claim: 'db', snapshots, last: { method } }] },
  });

test.each([
  ['snapshot', true],
  ['paused', false],
])('accepts a %s copy, and pauses only without snapshots', async (method, snapshots) => {
  const session = await backupSession(false, method, snapshots);
  expect(await takeBackup(session, 'default/db')).toBe('new');
  expect(session.sent.includes('PUT /plans/p/backups/volumes/default/db')).toBe(!snapshots);
});

test.each([
  [true, 'snapshot'],
  [false, 'live'],
  [false, undefined],
])('rejects a backup with partial=%s and method %s', async (partial, method) => {
  await expect(takeBackup(await backupSession(partial, method), 'default/db')).rejects.toThrow('weren’t reset');
});

test.each([
  ['succeeded', 'old'],
  ['failed', 'new'],
  ['cancelled', 'new'],
])('after a %s reset, the next attempt uses the %s run', async (state, runId) => {
  const session = await sessionFor('reset', { 'GET /runs/old': ended(state) }, 'old');
  await stages.reset(session);
  expect(session.progress.runId).toBe(runId);
});

test('a failed restore is retried in the same run', async () => {
  const session = await sessionFor('restore-platform', { 'GET /runs/old': ended('failed') }, 'old');
  await expect(stages.restore(session)).rejects.toThrow('/plans/p/runs/1');
  expect(session.sent).toEqual(['POST /runs/old/retry']);
});

test('an incomplete drill fails although its run succeeded, and is repeated by the next attempt', async () => {
  const report = { result: 'incomplete', measurements: [], href: '' };
  const session = await sessionFor('drill', { 'GET /../runs/new/drill-report?format=json': report });
  await expect(stages.drill(session)).rejects.toThrow('didn’t pass');
  expect(session.progress.runId).toBeUndefined();
});

test('a drill that ended before the predicted failover is repeated once with a longer fault', async () => {
  const probes = [{ probe: 'volume', result: 'too-short', downtime: 170 }];
  const report = { result: 'incomplete', measurements: [{ probes }], href: '' };
  const session = await sessionFor('drill', { 'GET /../runs/new/drill-report?format=json': report });
  const send = vi.spyOn(session.api, 'send');
  await expect(stages.drill(session)).rejects.toThrow('didn’t pass');
  const previews = send.mock.calls.flatMap(([, path, body]) => (path.endsWith('/preview') ? [body] : []));
  expect(previews).toMatchObject([{ form: { minutes: '3' } }, { form: { minutes: '8' } }]);
});
