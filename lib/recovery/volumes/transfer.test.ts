import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { manifestPart, manifestTag, type SavedPart } from '../manifest';
import { Repository } from '../repository';
import { type Access, runRestic } from '../restic';
import { targetSchema } from '../target';
import { speedUpKeys } from '../testing/fast-keys';
import { folderTransfers } from '../testing/folders';
import { localHost } from '../testing/local-host';
import { damageRepository, provideRestic } from '../testing/restic';
import { realRestic, startTargetServer, type TargetServer } from '../testing/servers';
import { hostPassword, volumesAccess } from './access';
import { saveOnHost } from './transfer';

/** These tests use real restic, bash and target servers. transfer.lab.test.ts covers cases that need sshd or root. */

const home = mkdtempSync(path.join(tmpdir(), 'slipway-folders-'));
const bash = (script: string) => execFileSync('bash', ['-ec', script], { cwd: home, encoding: 'utf8' });
const patiently = { timeout: 120_000 };
let access: Access;
const host = (more: Partial<Access> = {}) => folderTransfers({ ...access, ...more }, localHost(home), home);

beforeAll(async () => {
  await provideRestic();
  const target = { kind: 'folder' as const, path: `${home}/target` };
  access = { program: await realRestic(), target, key: 'the-key', secret: null, patient: false };
  await new Repository(access).createIfMissing();
  bash(
    `mkdir -p a/{lost+found,deep/lost+found}; echo old > a/deep/file; head -c 20M /dev/urandom > a/large; chmod 2750 a`,
  );
}, 300_000);
afterAll(() => rmSync(home, { recursive: true }));

describe('with a folder as the target', { timeout: 180_000 }, () => {
  const stored = (type: string) => readdirSync(`${home}/target/volumes/${type}`);
  let first: SavedPart & { sent: number };

  test('the volumes repository is not created without the main one, or in a rehearsal', async () => {
    expect(await new Repository(access).volumes.snapshots()).toEqual([]);
    const gone = host({ target: { kind: 'folder', path: `${home}/gone` } });
    await expect(gone.save('save_folder data a idle')).rejects.toThrow('backup-no-repository');
    await expect(host({ readOnly: true }).save('save_folder data a idle')).rejects.toThrow('backup-read-only');
    expect([existsSync(`${home}/gone`), existsSync(`${home}/target/volumes`)]).toEqual([false, false]);
  });

  test('a folder backup aborts when the storage stops responding', async () => {
    const blocked = 'stall_folder=.; cd() { sleep 3600; }; timeout() { command timeout "$1" "$2" 0.1 sleep 3600; }';
    await expect(host().save(`${blocked}; save_folder data a live`)).rejects.toThrow(
      /failed: The storage at \S+ does not respond/,
    );
  });

  test('a restore replaces a folder’s content and mode without changing the backup target', async () => {
    speedUpKeys(`${home}/target`, access.key);
    first = await host().save('save_folder data a idle');
    expect(first).toMatchObject({ files: true, method: 'idle', bytes: 20 * 2 ** 20 + 4 });
    const listing = () => bash(`find target -printf '%p %T@\\n'`);
    const before = listing();
    await host({ readOnly: true }).load('mkdir -p b/{lost+found,extra}; check_saved_folder; load_folder b', first);
    expect(bash('diff -r a b || stat -c %a b')).toBe('Only in a: lost+found\n2750\n');
    expect(listing()).toBe(before);
  });

  test('a merge through a symlink keeps extra files and overwrites a file with the same size and mtime', async () => {
    bash('echo new > b/deep/file; touch -r a/deep/file b/deep/file b/other; ln -s b link');
    await host().load('load_folder link merge', first);
    expect(bash('cat b/deep/file b/other; readlink link')).toBe('old\nb\n');
  });

  test('a live copy neither reads nor sends unchanged files when the path has changed', async () => {
    const second = await host().save('mv a moved; save_folder data moved live; mv moved a', first);
    expect(second.sent / first.sent).toBeLessThan(0.01);
    expect(JSON.parse(await runRestic(volumesAccess(access), ['cat', 'snapshot', second.snapshot]))).toMatchObject({
      paths: [`${home}/restic/folders/data`],
      summary: { files_new: 0, files_changed: 0, files_unmodified: 2 },
    });
  });

  test.each(['en', 'zh'])('the guide’s commands for plain restic work with the recovery key: %s', async (language) => {
    const repository = new Repository(access);
    await repository.saveJson(manifestPart, [manifestTag], { parts: { data: first } });
    await repository.saveJson('mysql.sql.gz', ['t'], 1);
    const guide = readFileSync(`docs/${language}/operate/backup-repository.md`, 'utf8');
    const commands = (/(^ {4}.+\n)+/m.exec(guide)?.[0] ?? '')
      .replace('/mnt/backups/prod', 'target')
      .replace('volume_shop_manual7', 'data')
      .replace('SNAPSHOT', first.snapshot);
    const settings = `export RESTIC_PASSWORD=the-key RESTIC_CACHE_DIR=cache PATH=${path.dirname(access.program)}:$PATH`;
    expect(bash(`${settings}; rm -rf restored mysql.sql.gz\n${commands}`)).toContain('mode:2750');
    expect(bash('cmp a/large restored/large; cat restored/deep/file mysql.sql.gz')).toBe('old\n1');
  });

  test('the hosts’ password does not open the main repository', async () => {
    await expect(new Repository({ ...access, key: hostPassword(access.key) }).snapshots()).rejects.toThrow(
      'backup-wrong-key',
    );
  });

  test('saves parts in parallel and retains only the last snapshot of each', async () => {
    const before = stored('snapshots');
    const script = `mkdir -m 711 empty; save_folder two empty idle & save_folder one a/deep live; wait $!
timeout 170 bash -c 'save_folder one a/deep paused'`;
    const { saved } = await saveOnHost(host().transfer(script), {
      parts: { one: 'f'.repeat(64), two: undefined },
      tags: ['t'],
    });
    expect(saved).toMatchObject({ one: { method: 'paused' }, two: { bytes: 0 } });
    expect(new Set(stored('snapshots'))).toEqual(new Set([...before, saved.one?.snapshot, saved.two?.snapshot]));
    await host().load('load_folder b', saved.two ?? first);
    expect(bash('ls -A b; stat -c %a b')).toBe('711\n');
  });

  test.each([
    ['fails after saving', 'save_folder data a/deep idle; false', 'the script failed'],
    ['names a missing folder', 'save_folder data gone live', 'No such file'],
    ['names another part', 'save_folder other a live', 'not a part'],
    ['saves nothing', 'true', 'backup-incomplete'],
    [
      'reports a snapshot that it did not add',
      'tell_slipway saved data idle "$(ls target/volumes/snapshots | sed -n 1p)" 1',
      'backup-incomplete',
    ],
  ])('saves no snapshot if the transfer script %s', async (_, script, error) => {
    const before = stored('snapshots');
    await expect(host().save(script)).rejects.toThrow(error);
    expect(stored('snapshots')).toEqual(before);
  });

  test('cancelling stops the script and removes its lock and password', async () => {
    const cancel = new AbortController();
    const saving = host({ signal: cancel.signal }).save(
      `trap 'touch ended' EXIT; mkdir huge; truncate -s 1T huge/file; save_folder data huge idle`,
    );
    await vi.waitFor(() => expect(stored('locks').join()).toMatch(/^\w{64}$/), patiently);
    cancel.abort(new Error('cancelled'));
    await expect(saving).rejects.toThrow('cancelled');
    expect(stored('locks')).toEqual([]);
    await vi.waitFor(
      () => expect(readdirSync(home).filter((name) => /^(run|ended)/.test(name))).toEqual(['ended']),
      patiently,
    );
  });

  test('a missing snapshot is refused before the folder is emptied', async () => {
    await expect(host().load('load_folder restored', { ...first, snapshot: 'f'.repeat(64) })).rejects.toThrow(
      'backup-damaged',
    );
    expect(existsSync(`${home}/restored/large`)).toBe(true);
  });

  test('a corrupted byte fails both the integrity check and the folder restore', async () => {
    await damageRepository(`${home}/target/volumes`);
    await expect(host().load('check_saved_folder', first)).rejects.toThrow('backup-damaged');
    await expect(host().load('load_folder b', first)).rejects.toThrow('backup-damaged');
  });

  test('a previous snapshot that has lost its data does not fail the next backup', async () => {
    bash('rm -f target/volumes/{index/*,data/*/*}');
    const again = await host().save('save_folder data a live', first);
    expect(await host().load('check_saved_folder', again)).toContain('readable');
  });

  test('a repository that has lost its config keeps its keys', async () => {
    bash('rm -f target/volumes/config');
    await expect(host().save('save_folder data a idle')).rejects.toThrow('config is missing');
    expect(stored('keys')).toHaveLength(2);
  });
});

describe.each(['s3', 'sftp'] as const)('with %s as the target', { timeout: 180_000 }, (kind) => {
  let server: TargetServer;
  let remote: Access;
  const locks = () => bash(`ls ${server.folder}/backups/prod/volumes/locks 2> /dev/null || true`);
  beforeAll(async () => {
    server = await startTargetServer(kind);
    const { port, user, password } = server;
    const s3 = { endpoint: `http://127.0.0.1:${port}`, bucket: 'backups', prefix: 'prod/', accessKey: user };
    const target = targetSchema.parse({
      kind,
      credential: 'c',
      ...s3,
      address: '127.0.0.1',
      port,
      user,
      path: '/backups/prod',
    });
    remote = { ...access, target, secret: { kind: 'password', password } };
    if (target.kind === 'sftp')
      target.hostKey = await runRestic(remote, ['version']).catch(({ values }) => values.detail);
    await new Repository(remote).createIfMissing();
  }, 300_000);
  afterAll(() => server.close());

  test('restores a folder unchanged', async () => {
    await host(remote).load(`mkdir ${kind}; load_folder ${kind}`, await host(remote).save('save_folder data a idle'));
    expect(bash(`diff -r a ${kind} || true`)).toBe('Only in a: lost+found\n');
  });

  /** Kills the server while restic on the host has its lock. */
  async function interrupt(patient: boolean) {
    bash('rm -f go waiting');
    const wait = `bash -c 'touch waiting; until [ -e go ]; do sleep 0.1; done; date +%N'`;
    const saving = host({ ...remote, patient }).save(
      `host_restic backup --stdin-from-command -- ${wait}; save_folder data a/deep idle`,
    );
    saving.catch(() => {});
    // The lock file appears on the server before its upload is complete.
    await vi.waitUntil(() => existsSync(`${home}/waiting`), patiently);
    expect(locks()).toMatch(/^\w{64}\n$/);
    await server.kill();
    bash('touch go');
    return { saving };
  }

  test('retries a transfer during a short target outage', async () => {
    const { saving } = await interrupt(true);
    await server.start();
    expect((await saving).bytes).toBe(4);
  });

  test('a lasting outage fails the transfer, and the host’s lock does not block the next command', async () => {
    await expect((await interrupt(false)).saving).rejects.toThrow('backup-unreachable');
    await server.start();
    expect(locks()).not.toBe('');
    await new Repository(remote).volumes.check();
    expect(locks()).toBe('');
  });
});
