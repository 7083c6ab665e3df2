import { afterAll, beforeAll, expect, test } from 'vitest';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { requestRunCancel } from '../run-requests';
import { TestRun } from '../testing';
import { fakeRunbook } from '../testing/fake-runbook';
import { attemptsOf } from './attempt-row';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
}, 120_000);
afterAll(() => database.close());

const reset = 'error: read tcp 10.0.0.11:41022->10.0.0.100:6443: read: connection reset by peer\n';
const newRun = () => new TestRun(database.pool).create(fakeRunbook([{ id: 'a' }, { id: 'b', needs: ['a'] }]));
const retried = async ({ runId }: TestRun) =>
  (await attemptsOf(database.pool, runId)).flatMap(({ error }) => (error ? [error.retried ?? null] : []));

test('retries a step after a connection reset, and the run succeeds', async () => {
  const run = await newRun();
  run.hosts.behaviours.set('a', { exitCode: 1, output: reset });
  run.hosts.on = (point) => void (point === 'end' && run.hosts.behaviours.delete('a'));
  expect(await run.drive()).toEqual({ kind: 'finished', state: 'succeeded' });
  expect(await run.states()).toEqual({ 'a#1': 'failed', 'a#2': 'succeeded', 'b#1': 'succeeded' });
  expect(await retried(run)).toEqual(['connection']);
  expect((await run.lines()).map(({ text }) => text).join('\n')).toContain('automatic retry 1 of 3');
});

test('does not repeat the act script if verification fails during an etcd election', async () => {
  const run = await newRun();
  run.hosts.scripts.set('verify a', { exitCode: 1, stdout: 'Error from server: etcdserver: leader changed\n' });
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(await run.states()).toMatchObject({ 'a#1': 'failed', 'a#2': 'satisfied' });
  expect(run.hosts.ran.get('a')).toBe(1);
});

test('a persistent fault fails the run after three retries, and a manual retry allows three more', async () => {
  const run = await newRun();
  run.hosts.behaviours.set('a', { exitCode: 1, output: reset });
  const round = ['connection', 'connection', 'connection', null];
  expect(await run.drive()).toMatchObject({ state: 'failed' });
  expect(await retried(run)).toEqual(round);
  await database.pool.query(`INSERT INTO attempt (run_id, step_id, number, state) VALUES ($1, 'a', 5, 'waiting')`, [
    run.runId,
  ]);
  await database.pool.query(`UPDATE run SET state = 'queued' WHERE id = $1`, [run.runId]);
  expect(await run.drive()).toMatchObject({ state: 'failed' });
  expect(await retried(run)).toEqual([...round, ...round]);
});

test.each([
  ['another error', { exitCode: 1, output: 'Error from server (Forbidden): no\n' }],
  ['a deadline', { deadline: true, output: reset }],
])('%s is not retried', async (_, behaviour) => {
  const run = await newRun();
  run.hosts.behaviours.set('a', behaviour);
  expect(await run.drive()).toMatchObject({ state: 'failed' });
  expect(await run.states()).toEqual({ 'a#1': 'failed', 'b#1': 'waiting' });
});

test('cancelling a run interrupts the delay before a retry', async () => {
  const run = await newRun();
  run.engine.limits.transientPausesMs = [600_000];
  run.hosts.behaviours.set('a', { exitCode: 1, output: reset });
  const driven = run.drive();
  await expect.poll(() => run.states(), { timeout: 20_000 }).toMatchObject({ 'a#2': 'observing' });
  await requestRunCancel(run.engine, run.runId);
  expect(await driven).toMatchObject({ state: 'cancelled' });
  expect(run.hosts.ran.get('a')).toBe(1);
}, 30_000);
