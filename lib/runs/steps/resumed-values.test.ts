import { expect, onTestFinished, test } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import { createPlan } from '@/lib/store/plans';
import { testDatabase } from '@/lib/store/testing';
import { testCertificate } from '@/lib/store/testing/certificates';
import { loadValues } from './run-values';

test('a resumed run re-encodes its stored certificate and key, but no other secret', async () => {
  const database = await testDatabase();
  onTestFinished(() => database.close());
  const { planId } = await createPlan({ document: samplePlan(), userId: 'test' });
  const { pem, privateKey } = testCertificate();
  const pasted = `Bag Attributes\n${pem}${privateKey}`;
  const secrets = ['certificate', 'key', 'password'].map((part) => ({ id: part, part }));
  const create = secrets.map(({ id }) => ({ key: `secret:${id}`, sealed: pasted, secret: true }));
  const run = { planId, number: 1, planRevision: 1, kind: 'install', runbookSha256: '', createdBy: 'test' };
  const { id } = await database.db.run.create({
    data: { ...run, state: 'failed', runbook: { secrets }, values: { create } },
  });
  const { values } = await loadValues(database.pool, (sealed) => sealed, id);
  expect(values.secrets).toEqual({ certificate: pem, key: privateKey, password: pasted });
});
