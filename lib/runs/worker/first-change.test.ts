import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Step } from '@/lib/runbook/runbook';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { requestFailedStepsRetry } from '../run-requests';
import { TestRun } from '../testing';
import { fakeRunbook } from '../testing/fake-runbook';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
}, 120_000);
afterAll(() => database.close());

/** The snapshot precedes `join` and `apply`. `packages` is a prerequisite, and `proof` is the final check. */
const steps: (Partial<Step> & { id: string })[] = [
  { id: 'packages' },
  { id: 'snapshot', precedes: ['join', 'apply'] },
  { id: 'join', needs: ['packages'] },
  { id: 'apply' },
  { id: 'proof', needs: ['join', 'apply'] },
];

async function runWith(done: string[], own = steps) {
  const run = await new TestRun(database.pool).create(fakeRunbook(own));
  for (const id of done) run.hosts.done.add(id);
  const order: string[] = [];
  run.hosts.on = (point, _host, what) => void (point === 'start' && order.push(what));
  return { run, order };
}

test('skips the snapshot if nothing will change', async () => {
  const { run, order } = await runWith(['packages', 'join', 'apply']);
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(order).toEqual(['proof']);
  expect(await run.states()).toMatchObject({ 'snapshot#1': 'satisfied', 'proof#1': 'succeeded' });
  expect(run.hosts.scriptRuns.get('observe snapshot')).toBeUndefined();
});

test('takes the snapshot in parallel with prerequisites, and before the steps that it precedes', async () => {
  const { run, order } = await runWith(['apply']);
  // The two steps can start in either order, and each waits for the other before finishing.
  const [packages, snapshot] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  run.hosts.behaviours.set('packages', { until: packages.promise });
  run.hosts.behaviours.set('snapshot', { until: snapshot.promise });
  run.hosts.on = (point, _host, what) => {
    if (point === 'start') order.push(what);
    if (point === 'start' && what === 'packages') snapshot.resolve();
    if (point === 'end' && what === 'snapshot') packages.resolve();
  };
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect([...order.slice(0, 2).sort(), ...order.slice(2)]).toEqual(['packages', 'snapshot', 'join', 'proof']);
});

test('takes the snapshot even if waiting steps fill the host’s slots', async () => {
  const busy = ['a', 'b', 'c', 'd', 'e', 'f'].map((id) => ({ id }));
  const { run, order } = await runWith([], [...busy, { id: 'snapshot', precedes: busy.map(({ id }) => id) }]);
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(order[0]).toBe('snapshot');
});

test('a failed snapshot does not stop the run, even if its host is unreachable', async () => {
  const { run } = await runWith([]);
  run.hosts.behaviours.set('snapshot', { exitCode: 1 });
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(await run.states()).toMatchObject({ 'snapshot#1': 'failed', 'apply#1': 'succeeded', 'proof#1': 'succeeded' });

  const away = await runWith([], [{ id: 'snapshot', host: 'n2', precedes: ['apply'] }, { id: 'apply' }]);
  away.run.hosts.away.add('n2');
  expect(await away.run.drive()).toMatchObject({ state: 'succeeded' });
});

test('takes the snapshot on retry if the run failed before finding a change', async () => {
  const { run, order } = await runWith(['packages', 'join']);
  run.hosts.scripts.set('observe apply', { exitCode: 127 });
  expect(await run.drive()).toMatchObject({ state: 'failed' });
  expect(await run.states()).toMatchObject({ 'snapshot#1': 'cancelled', 'apply#1': 'failed' });
  run.hosts.scripts.delete('observe apply');
  const sent = { send: async () => 'job' } as never;
  await requestFailedStepsRetry(run.engine, sent, run.runId);
  expect(await run.drive()).toMatchObject({ state: 'succeeded' });
  expect(order).toEqual(['snapshot', 'apply', 'proof']);
});

test('a run neither reads nor changes a host that belongs to another cluster', async () => {
  const { run, order } = await runWith(['packages']);
  for (const { name } of fakeRunbook(steps).hosts) run.hosts.foreign.set(name, 'It belongs to prod.\n');
  expect(await run.drive()).toMatchObject({ state: 'failed' });
  expect([order, run.hosts.scriptRuns.size]).toEqual([[], 0]);
  expect(await run.output('packages')).toEqual(['It belongs to prod.']);
});
