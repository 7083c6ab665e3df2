import { randomUUID } from 'node:crypto';
import type { PgBoss } from 'pg-boss';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runbookSha256 } from '@/lib/runbook/sha256';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { insertRun } from '../create-run';
import { requestFailedStepsRetry, requestRunCancel, requestStepRetry, requestStepSkip } from '../run-requests';
import { readRunView } from '../run-view';
import { insertPlan, testEngine } from '../testing';
import { FakeHosts } from '../testing/fake-hosts';
import { fakeRunbook } from '../testing/fake-runbook';
import { drive } from './drive';
import { startQueue } from './queue';

let database: TestDatabase;
let boss: PgBoss;
beforeAll(async () => {
  database = await testDatabase();
  boss = await startQueue(database.url);
}, 300_000);
afterAll(() => boss.stop({ graceful: false }).then(database.close), 60_000);

async function create(steps: Parameters<typeof fakeRunbook>[0]) {
  const [planId, hosts, runbook] = [randomUUID(), new FakeHosts(), fakeRunbook(steps, { hosts: [] })];
  const engine = testEngine(database.pool, hosts);
  await insertPlan(database.pool, planId);
  const sha256 = runbookSha256(runbook);
  const { runId } = await insertRun(engine, boss, { planId, planRevision: 1, runbook, sha256, user: { id: 'test' } });
  const finish = async () => {
    await drive(engine, runId, { signal: new AbortController().signal });
    const view = await readRunView(database.pool, runId);
    return [view?.state, ...(view?.steps ?? []).filter((step) => step.skipped).map(({ id }) => id)];
  };
  const waits = () => database.db.logLine.count({ where: { runId, text: { contains: 'giving up' } } });
  return { runId, hosts, engine, finish, waits };
}
const ids = ['a', 'b', 'c', 'd', 'e', 'f'];

describe('optional steps', { timeout: 300_000 }, () => {
  test('failed optional steps block no other steps, and cannot be retried after their dependents run', async () => {
    const { hosts, finish, engine, runId } = await create([
      ...ids.map((id) => ({ id, host: id, optional: true, throttled: true }) as const),
      { id: 'commit', needs: ids },
    ]);
    hosts.behaviours.set('a', { exitCode: 1 }).set('b', { deadline: true });
    expect(await finish()).toEqual(['succeeded', 'a', 'b']);
    expect([...hosts.done].sort()).toEqual(['c', 'commit', 'd', 'e', 'f']);
    expect(hosts.mostAtOnce).toBeLessThanOrEqual(2);
    await expect(requestStepRetry(engine, boss, runId, 'a')).rejects.toMatchObject({ code: 'step-skipped' });
    await expect(requestFailedStepsRetry(engine, boss, runId)).rejects.toMatchObject({ code: 'not-retryable' });
  });

  test('optional steps wait for an unreachable host only once', async () => {
    const { hosts, finish, waits } = await create(
      ids.map((id, at) => ({ id, optional: true, needs: ids.slice(0, at) })),
    );
    hosts.away.add('n1');
    expect([await finish(), await waits()]).toEqual([['succeeded', ...ids], 1]);
  });
});

describe('steps with fallback hosts', { timeout: 300_000 }, () => {
  const steps = ['a', 'b'].map((id, at) => ({ id, fallbackHosts: ['n2', 'n3'], needs: ids.slice(0, at) }));

  test.each(['script', 'start', 'follow', 'end'])(
    'a step moves to a fallback host if its host is lost at %s',
    async (when) => {
      const { hosts, finish } = await create(steps);
      const started: string[] = [];
      hosts.away.add('n2');
      hosts.on = (point, host, what) => {
        if (point === when) hosts.away.add('n1');
        if (point === 'start' && what === 'b') started.push(host);
      };
      expect([await finish(), started]).toEqual([['succeeded'], ['n3']]);
    },
  );

  test('a step fails if all its fallback hosts are unreachable', async () => {
    const { hosts, finish, engine } = await create(steps);
    engine.limits.patienceMs = 100;
    for (const host of ['n1', 'n2', 'n3']) hosts.away.add(host);
    expect(await finish()).toEqual(['failed']);
  });
});

test('a user can skip only a failed skippable step, which then never runs again', { timeout: 300_000 }, async () => {
  const { hosts, finish, engine, runId } = await create([
    { id: 'volume', skippable: true },
    { id: 'fine', skippable: true },
    { id: 'database' },
    { id: 'start', needs: ['volume', 'fine', 'database'] },
  ]);
  hosts.behaviours.set('volume', { exitCode: 1 }).set('database', { exitCode: 1 });
  expect(await finish()).toEqual(['failed']);
  await requestStepSkip(engine, boss, runId, 'volume');
  for (const id of ['volume', 'fine', 'database', 'start'])
    await expect(requestStepSkip(engine, boss, runId, id)).rejects.toMatchObject({ code: 'not-skippable' });
  expect(await finish()).toEqual(['failed', 'volume']);
  hosts.behaviours.clear();
  await requestFailedStepsRetry(engine, boss, runId);
  expect(await finish()).toEqual(['succeeded', 'volume']);
  expect(Object.fromEntries(hosts.ran)).toEqual({ volume: 1, fine: 1, database: 2, start: 1 });
});

test('a transfer cancelled during a restart is cleaned up on a reachable host', {
  timeout: 300_000,
}, async () => {
  const { hosts, finish, engine, runId } = await create([
    { id: 'save', fallbackHosts: ['n2'], transfer: { kind: 'local', script: 'copy', release: 'unmount' } },
  ]);
  await database.db.attempt.updateMany({ where: { runId }, data: { state: 'verifying' } });
  hosts.away.add('n1');
  await requestRunCancel(engine, runId);
  expect([await finish(), hosts.scriptRuns.get('unmount')]).toEqual([['cancelled'], 1]);
});
