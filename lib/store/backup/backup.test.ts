import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { Client } from 'pg';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { migrate } from '../migrate';
import { isPassive } from '../passive';
import { keyId, seal, unseal } from '../seal';
import { type TestDatabase, testDatabase } from '../testing';
import { makeBackup } from './make-backup';
import { restoreBackup } from './restore-backup';

const key = Buffer.alloc(32, 1);
const otherKey = Buffer.alloc(32, 2);
const awkward = 'tab\t newline\n backslash\\ \\N 中文 "quotes" \r \u0001';

let database: TestDatabase;
let folder: string;
let file: string;
beforeAll(async () => {
  database = await testDatabase();
  folder = mkdtempSync(path.join(tmpdir(), 'slipway-backup-'));
  vi.stubEnv('SLIPWAY_DATA', path.join(folder, 'data'));
});
afterAll(async () => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
  await database.close();
});

const query = async (sql: string, values?: unknown[]) => (await database.pool.query(sql, values)).rows;

beforeEach(async () => {
  file = path.join(folder, `${Math.random()}.slipway`);
  await query('TRUNCATE "user", plan, credential, audit_event, host_facts, restriction, "rateLimit" CASCADE');
  const { db } = database;
  await db.user.create({
    data: {
      ...{ id: 'u', name: awkward, email: 'a@b.example' },
      sessions: { create: { id: 's', token: 'signed-in', expiresAt: new Date() } },
    },
  });
  await db.credential.create({ data: { id: 'c', name: 'ops', kind: 'password', sealed: seal('s3cret', key) } });
  await db.auditEvent.createMany({ data: [1, 2, 3].map((n) => ({ action: 'a', subject: String(n), data: { n } })) });
  await db.plan.create({
    data: {
      ...{ id: 'p', name: awkward, updatedBy: 'u' },
      revisions: { create: { number: 1, createdBy: 'u', document: { text: awkward, none: null, much: 1e21 } } },
      secrets: { create: { key: 'k', sealed: seal(awkward, key) } },
      runs: {
        create: {
          ...{ id: 'r', number: 1, planRevision: 1, kind: 'install', runbook: {}, runbookSha256: '', createdBy: 'u' },
          ...{ state: 'running', fence: 7 },
          attempts: {
            createMany: {
              data: [
                { stepId: 'one', number: 1, state: 'acting' },
                { stepId: 'two', number: 1, state: 'waiting' },
              ],
            },
          },
        },
      },
    },
  });
});

const backup = (withKey = true) => makeBackup({ url: database.url, file, key, withKey });
const restore = (more: Partial<Parameters<typeof restoreBackup>[0]> = {}) =>
  restoreBackup({
    ...{ url: database.url, file, key: () => key, findKey: more.key ?? (() => key), beforeReplacing: async () => {} },
    ...more,
  });

/** Returns all rows of all tables as strings. */
async function everything() {
  const tables = await query(`SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public' ORDER BY 1`);
  const rows: Record<string, unknown> = {};
  for (const { name } of tables)
    rows[name] = (await query(`SELECT t::text AS row FROM "${name}" t ORDER BY 1`)).map(({ row }) => row);
  return rows;
}

describe('a backup', { timeout: 300_000 }, () => {
  it('records the version, and the commit if it is known', async () => {
    vi.stubEnv('_SLIPWAY_COMMIT', '1a2b3c4d');
    expect((await backup()).header.version).toMatch(/^[^+]+\+1a2b3c4d$/);
    vi.stubEnv('_SLIPWAY_COMMIT', '');
    expect((await backup()).header.version).toMatch(/^\d[^+]+$/);
  });

  it('restores every row, including special characters, and discards later changes', async () => {
    await query(`DELETE FROM run; DELETE FROM session; DELETE FROM "rateLimit"`);
    const before = await everything();
    const { header } = await backup();
    expect(header.migrations.map(({ name }) => name)).toEqual(
      readdirSync('prisma/migrations').filter((n) => /^\d/.test(n)),
    );
    await query(
      `UPDATE "user" SET name = 'later'; DELETE FROM credential; UPDATE plan SET name = 'later'; INSERT INTO audit_event (action, subject) VALUES ('a', 'b')`,
    );
    const { contents } = await restore();
    expect(contents).toEqual({ people: 1, plans: 1, runs: 0, credentials: 1 });
    const { _prisma_migrations: _, ...after } = await everything();
    const { _prisma_migrations: __, ...wanted } = before;
    expect(after).toEqual(wanted);
    // Sequences continue from the highest restored ID.
    const highest = await query('SELECT max(id) AS id FROM audit_event');
    const [{ id }] = await query(`INSERT INTO audit_event (action, subject) VALUES ('a', 'b') RETURNING id`);
    expect(Number(id)).toBe(Number(highest[0].id) + 1);
    expect(await migrate(database.url)).toEqual([]);
  });

  it.each([
    ['the same active instance', false, 'SELECT 1'],
    ['an empty instance', true, 'TRUNCATE "user", plan, credential CASCADE'],
    ['another instance', true, `UPDATE "user" SET id = 'other'`],
    ['a passive copy', true, `INSERT INTO restriction VALUES ('passive')`],
    ['a copy from an earlier release', true, `INSERT INTO paused_schedule VALUES ('p', 'certificates', '{}')`],
  ])('restored into %s is passive: %s', async (_title, passive, sql) => {
    await backup();
    await query(sql);
    expect([(await restore()).passive, await isPassive()]).toEqual([passive, passive]);
  });

  it('has owner-only file permissions and excludes sessions', async () => {
    await backup();
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(readdirSync(path.dirname(file)).filter((name) => name.endsWith('.part'))).toEqual([]);
    const text = gunzipSync(readFileSync(file)).toString();
    expect(text).toContain(key.toString('base64'));
    expect(text).not.toContain('signed-in');
    expect(text).not.toContain('s3cret');
  });

  it('is consistent despite concurrent writes', async () => {
    const other = new Client({ connectionString: database.url });
    await other.connect();
    let writing = true;
    const writer = (async () => {
      for (let n = 0; writing; n++) {
        await other.query(
          `WITH one AS (INSERT INTO credential (id, name, kind, sealed, updated_at) VALUES ($1, $1, 'x', 'x', now()))
           INSERT INTO plan (id, name, updated_at, updated_by) VALUES ($1, $1, now(), 'u')`,
          [`n${n}`],
        );
      }
    })();
    await backup(false);
    writing = false;
    await writer;
    await other.end();
    const { contents } = await restore({ withoutSecrets: true });
    const text = gunzipSync(readFileSync(file)).toString();
    const { rows } = JSON.parse(text.trimEnd().split('\n').at(-1) ?? '').end;
    expect(contents?.plans).toBe(rows.plan);
    expect(rows.credential).toBe(rows.plan);
  });

  it('cancels unfinished runs and raises their fencing tokens', async () => {
    await backup();
    expect(await restore()).toMatchObject({ stoppedRuns: 1 });
    expect(await query('SELECT state, fence, finished_at IS NOT NULL AS over FROM run')).toEqual([
      { state: 'cancelled', fence: 1_000_007, over: true },
    ]);
    expect(await query('SELECT state FROM attempt ORDER BY step_id')).toEqual([
      { state: 'cancelled' },
      { state: 'waiting' },
    ]);
  });

  it('streams a table that is larger than any buffer', async () => {
    await query(
      `INSERT INTO log_line SELECT 'r', n, now(), 'h', 's', 1, 'out', repeat(md5(n::text), 20) FROM generate_series(1, 12000) n`,
    );
    const [sum] = await query('SELECT count(*), sum(hashtext(text)) FROM log_line');
    await backup();
    await restore();
    expect(await query('SELECT count(*), sum(hashtext(text)) FROM log_line')).toEqual([sum]);
  });
});

describe('a backup’s secrets', { timeout: 300_000 }, () => {
  const secrets = async (by: Buffer) => {
    const [credential] = await query('SELECT sealed, sudo_sealed FROM credential');
    const [plan] = await query('SELECT sealed FROM plan_secret');
    return [unseal(credential.sealed, by), credential.sudo_sealed, unseal(plan.sealed, by)];
  };

  it('are re-encrypted with the key of the restoring instance', async () => {
    await backup();
    await restore({ key: () => otherKey });
    expect(await secrets(otherKey)).toEqual(['s3cret', null, awkward]);
  });

  it('require the master key to be supplied if the backup omits it', async () => {
    await backup(false);
    expect(gunzipSync(readFileSync(file)).toString()).not.toContain(key.toString('base64'));
    const needed = { needed: keyId(key) };
    await expect(restore({ key: () => otherKey })).rejects.toMatchObject({ code: 'key-missing', values: needed });
    const wrong = restore({ key: () => otherKey, fileKey: Buffer.alloc(32, 3) });
    await expect(wrong).rejects.toMatchObject({ code: 'key-wrong' });
    await restore({ key: () => otherKey, fileKey: key });
    expect(await secrets(otherKey)).toEqual(['s3cret', null, awkward]);
  });

  it('do not cause a new master key to be created when their key is missing', async () => {
    await backup(false);
    const made = vi.fn(() => otherKey);
    await expect(restore({ key: made, findKey: () => null })).rejects.toMatchObject({ code: 'key-missing' });
    expect(made).not.toHaveBeenCalled();
  });

  it('are never saved with a key that cannot decrypt them', async () => {
    const wrong = makeBackup({ url: database.url, file, key: otherKey, withKey: true });
    await expect(wrong).rejects.toMatchObject({ code: 'other-key', values: { needed: keyId(key) } });
    const { header } = await makeBackup({ url: database.url, file, key: otherKey, withKey: false });
    expect(header.masterKeyId).toBe(keyId(key));
  });

  it('can be omitted when the key is lost', async () => {
    await query(`INSERT INTO alert_heartbeat (id, destination, sealed) SELECT 1, '', sealed FROM credential LIMIT 1`);
    await query(`INSERT INTO alert_channel (id, settings, sealed) SELECT 'chat', '{}', sealed FROM credential LIMIT 1`);
    await backup(false);
    const { contents } = await restore({ key: () => otherKey, withoutSecrets: true });
    expect(contents).toMatchObject({ plans: 1, credentials: 0 });
    // Slipway would refuse to start with a channel that it can't decrypt.
    expect(await query('SELECT sealed FROM alert_channel UNION SELECT sealed FROM alert_heartbeat')).toEqual([]);
  });
});

describe('a rejected restore changes nothing', { timeout: 300_000 }, () => {
  const refusal = async (more = {}) => {
    const before = await everything();
    const error = await restore(more).then(
      () => null,
      (reason) => reason,
    );
    expect(await everything()).toEqual(before);
    return error;
  };
  /** Modifies a backup's decompressed content. */
  const edit = (change: (text: string) => string) =>
    writeFileSync(file, gzipSync(change(gunzipSync(readFileSync(file)).toString('latin1')), {}));

  it('refuses to overwrite existing data without confirmation', async () => {
    await backup();
    const error = await refusal({ beforeReplacing: undefined });
    expect(error).toMatchObject({ code: 'has-data', values: { people: 1, plans: 1, runs: 1 } });
  });

  it.each([
    ['a file that is none', () => writeFileSync(file, 'apiVersion: v1'), 'foreign'],
    ['another packed file', () => writeFileSync(file, gzipSync('{"a":1}\n')), 'foreign'],
    ['an empty file', () => writeFileSync(file, ''), 'cut-off'],
    ['one that was cut off', () => truncateSync(file, statSync(file).size - 100), 'cut-off'],
    ['one with a changed row', () => edit((text) => text.replace('a@b.example', 'x@b.example')), 'damaged'],
    ['one in a newer form', () => edit((text) => text.replace('"format":1', '"format":2')), 'newer-format'],
    ['one that isn’t there', () => rmSync(file), 'unreadable'],
  ])('rejects %s', async (_, change, code) => {
    await backup();
    change();
    expect(await refusal()).toMatchObject({ code });
  });

  it('rejects a backup from a newer version and reports that version', async () => {
    await backup();
    edit((text) => text);
    const { writeBackupFile } = await import('./write-file');
    const header = JSON.parse(gunzipSync(readFileSync(file)).toString().split('\n')[0] ?? '');
    header.migrations.push({ name: '2099_new', checksum: '' });
    await writeBackupFile(file, { ...header, version: '9.1.0' }, (async function* () {})());
    expect(await refusal()).toMatchObject({
      code: 'newer-version',
      values: { migration: '2099_new', version: '9.1.0' },
    });
  });
});

it('a backup never overwrites a file that is not a backup', async () => {
  writeFileSync(file, 'hosts: []');
  await expect(backup()).rejects.toMatchObject({ code: 'exists' });
  expect(readFileSync(file, 'utf8')).toBe('hosts: []');
  rmSync(file);
  await backup();
  await backup();
});
