import { expect, test } from 'vitest';
import { annotateClaim, methodChangeSchema, withLastBackup } from './methods';

const claim = { namespace: 'shop', claim: 'data' };
const database = { method: 'live', database: 'Redis' } as const;

test.each([
  ['auto', database, true],
  ['live', database, true],
  ['auto', { method: 'live', fallback: 'no-room' }, true],
  ['auto', { ...database, method: 'snapshot' }, false],
  ['pause', { ...database, fallback: 'no-room' }, false],
  ['pause', { method: 'live', fallback: 'overrun' }, true],
  ['dump', { method: 'snapshot', fallback: 'dump-failed' }, true],
  ['auto', { ...database, method: 'snapshot', fallback: 'separate' }, true],
  ['pause', { ...database, method: 'snapshot', fallback: 'separate' }, false],
  ['exclude', database, false],
] as const)(
  'method %s after a backup with %j has warning=%s, even if a newer backup lacks the volume',
  (method, saved, warning) => {
    const parts = { volume_shop_data: { snapshot: '00000000', bytes: 1, component: '缓存', ...saved } };
    const configured = { ...claim, method, pauseSeconds: 30, snapshots: false, component: 'shop-redis' };
    expect(withLastBackup(configured, [{ parts: {} }, { parts }])).toMatchObject({ warning, component: '缓存' });
  },
);

const apiWith = (found: object | null) => ({
  find: async <T>() => found as T,
  patch: async <T>(_path: string, body: object) => body as T,
});

test('stores the dump command for the dump method, and removes it for other methods', async () => {
  const withCommand = (command: string | null) => ({
    metadata: { annotations: { 'slipway.io/backup-dump-command': command } },
  });
  const api = apiWith(withCommand('pg_dumpall'));
  expect(await annotateClaim(api, { ...claim, method: 'dump', command: '' })).toMatchObject(withCommand('pg_dumpall'));
  expect(await annotateClaim(api, { ...claim, method: 'pause' })).toMatchObject(withCommand(null));
});

test('refuses a dump without a command, an unknown claim, and a name that is a path', async () => {
  const change = { ...claim, method: 'dump' } as const;
  await expect(annotateClaim(apiWith({}), change)).rejects.toMatchObject({ code: 'volume-method-no-command' });
  await expect(annotateClaim(apiWith(null), change)).rejects.toMatchObject({ code: 'volume-method-no-claim' });
  expect(methodChangeSchema.safeParse({ ...change, claim: '../secrets/a' }).success).toBe(false);
});
