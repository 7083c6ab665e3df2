import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Runbook } from '@/lib/runbook/runbook';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { mockEncryption, TestRun } from '../testing';
import { fakeRunbook } from '../testing/fake-runbook';
import { loadValues } from './run-values';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
  await database.pool.query(
    `INSERT INTO credential (id, name, kind, sealed, updated_at) VALUES ('c1', 'mysql', 'password', $1, now())`,
    [mockEncryption.seal(JSON.stringify({ kind: 'password', password: 'the "secret" of mysql' }))],
  );
}, 120_000);
afterAll(() => database.close());

const withSecrets = (...secrets: Runbook['secrets']) => ({ ...fakeRunbook([{ id: 'a' }]), secrets });

it('loads a field of a stored credential, and redacts it in the log', async () => {
  const run = await new TestRun(database.pool).create(
    withSecrets({ id: 'db', scope: 'credential', credential: 'c1', part: 'password' }),
  );
  const { values, redactor } = await loadValues(database.pool, mockEncryption.unseal, run.runId);
  expect(values.secrets.db).toBe('the "secret" of mysql');
  expect(redactor.line('password is the "secret" of mysql')).toBe('password is [redacted]');
  expect(redactor.line(`in YAML ${JSON.stringify('the "secret" of mysql')}`)).not.toContain('of mysql');
});

it('prefixes a mirror password with the user name, and redacts the encoded form', async () => {
  const login = { id: 'mirror', scope: 'credential', credential: 'c1', part: 'password', user: 'ann' } as const;
  const run = await new TestRun(database.pool).create(withSecrets(login));
  const { values, redactor } = await loadValues(database.pool, mockEncryption.unseal, run.runId);
  expect(values.secrets.mirror).toBe('ann:the "secret" of mysql');
  const sent = Buffer.from('ann:the "secret" of mysql').toString('base64');
  expect(redactor.line(`Authorization = "Basic ${sent}"`)).not.toContain(sent.slice(0, 8));
});

it('creates no run if the credential or its field is missing', async () => {
  const gone = withSecrets({ id: 'db', scope: 'credential', credential: 'nobody', part: 'password' });
  await expect(new TestRun(database.pool).create(gone)).rejects.toMatchObject({
    code: 'credential-unusable',
    values: { credential: 'nobody' },
  });
  const other = withSecrets({ id: 'db', scope: 'credential', credential: 'c1', part: 'kubeconfig' });
  await expect(new TestRun(database.pool).create(other)).rejects.toMatchObject({
    code: 'credential-unusable',
    values: { credential: 'mysql', part: 'kubeconfig' },
  });
});
