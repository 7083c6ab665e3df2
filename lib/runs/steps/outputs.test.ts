import { expect, onTestFinished, test } from 'vitest';
import { runbookSha256 } from '@/lib/runbook/sha256';
import { testDatabase } from '@/lib/store/testing';
import { insertRun } from '../create-run';
import { insertPlan, testEngine } from '../testing';
import { FakeHosts } from '../testing/fake-hosts';
import { fakeRunbook } from '../testing/fake-runbook';
import { drive } from '../worker/drive';
import { startQueue } from '../worker/queue';

test('a later step gets Slipway’s prediction, or else the output of the fallback script', {
  timeout: 300_000,
}, async () => {
  const database = await testDatabase();
  const boss = await startQueue(database.url);
  onTestFinished(() => boss.stop({ graceful: false }).then(database.close), 60_000);
  const outputs = ['a', 'b'].map((id) => ({ id, read: 'fallback', secret: false, predicts: { host: id, urls: [] } }));
  const files = [{ path: '/urls', mode: '0600', content: '@{output:a} @{output:b}', origins: [] }];
  const runbook = fakeRunbook([
    { id: 'gate', outputs },
    { id: 'probe', needs: ['gate'], files },
  ]);
  const hosts = new FakeHosts();
  hosts.done.add('gate');
  hosts.scripts.set('fallback', { stdout: 'unknown\n' });
  const engine = testEngine(database.pool, hosts);
  engine.predict = async (_plan, { host }) => (host === 'a' ? '59' : null);
  await insertPlan(database.pool, 'plan');
  const run = { planId: 'plan', planRevision: 1, runbook, sha256: runbookSha256(runbook), user: { id: 'test' } };
  await drive(engine, (await insertRun(engine, boss, run)).runId, { signal: new AbortController().signal });
  expect([...hosts.acts.values()]).toMatchObject([{ start: { files: [{ content: '59 unknown' }] } }]);
});
