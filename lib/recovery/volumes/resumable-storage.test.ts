import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { deleteBackups, listBackups } from '../catalog';
import { BackupFailure } from '../failure';
import { recordFailure } from '../plan-repository';
import { folderTarget } from '../testing/folder-target';
import { PendingUploads } from './pending-uploads';
import { saveOnHost } from './transfer';

const { home, access, repository, host, bash } = await folderTarget();
afterAll(() => rmSync(home, { recursive: true }));

const mib = 2 ** 20;
const pending = new PendingUploads(repository.volumes.access);
const packs = () => globSync(`${home}/target/volumes/data/*/*`).filter((file) => /\/\w{64}$/.test(file));
const script = 'export RESTIC_PACK_SIZE=4; save_folder data volume idle';
const fill = (size: number) => bash(`rm -rf volume; mkdir volume; head -c ${size} /dev/urandom > volume/file`);
/** What each backup does first and last. */
const applyRetention = async () =>
  deleteBackups(repository, await listBackups(repository), { ids: [], leftoversOf: 'plan' }, async () => {});

describe('with real restic', { timeout: 300_000 }, () => {
  test('an upload continues inside a file after Slipway was killed, while another transfer has a lock', async () => {
    fill(64 * mib);
    const order = JSON.stringify({ access, home, script, bytes: 40 * mib });
    const child = spawn(process.execPath, ['--import', 'tsx', 'lib/recovery/testing/interrupted-save.ts', order], {
      stdio: 'inherit',
    });
    expect(await once(child, 'exit')).toEqual([null, 'SIGKILL']);
    const arrived = packs().reduce((sum, file) => sum + statSync(file).size, 0);
    expect([arrived > 8 * mib, bash('ls target/volumes/index')]).toEqual([true, '']);

    const wait = `bash -c 'touch waiting; until [ -e go ]; do sleep 0.2; done; echo 1'`;
    const other = saveOnHost(host().transfer(`host_restic backup --stdin-from-command -- ${wait}`), {
      parts: {},
      tags: ['test'],
    });
    await vi.waitUntil(() => existsSync(`${home}/waiting`), { timeout: 120_000 });
    const saved = await host()
      .save(script)
      .finally(() => bash('touch go'));
    expect((await other).exitCode).toBe(0);
    expect(saved.sent).toBeLessThan(65 * mib - arrived);
    await host().load('mkdir restored; load_folder restored; cmp volume/file restored/file', saved);
  });

  test('a finished volume that no manifest lists is not sent again, even after a partial backup', async () => {
    await pending.keepOnly(['data']);
    await applyRetention();
    expect((await host().save(script)).sent).toBeLessThan(mib);
  });

  test.each([
    ['a backup has the volume', () => pending.keepOnly(['other'])],
    ['the target is full', () => recordFailure('plan', repository, new BackupFailure('backup-full', ''))],
    ['two weeks have passed', () => vi.setSystemTime(Date.now() + 15 * 86_400_000)],
  ])('unused uploads are pruned when %s', async (_, happen) => {
    onTestFinished(() => void vi.useRealTimers());
    fill(1000);
    await host().save(script);
    await happen();
    await applyRetention();
    expect([packs(), await pending.state()]).toEqual([[], 'none']);
  });

  test('recorded packs may have long headers, or be indexed already, truncated or missing', async () => {
    bash('head -c 2000K /dev/urandom | split -b 4K - volume/');
    await expect(host().save(`${script}; false`)).rejects.toThrow('the script failed');
    const cut = 'a'.repeat(64);
    bash(`rm target/volumes/index/*; head -c 100 ${packs()[0]} > target/volumes/data/aa/${cut}`);
    for (const pack of [cut, 'b'.repeat(64)]) await pending.addPack(['data'], pack);
    expect((await host().save(script)).sent).toBeLessThan(mib / 4);
    for (const pack of packs()) await pending.addPack(['data'], path.basename(pack));
    const saved = await host().save(script);
    await repository.volumes.check();
    await repository.volumes.prune();
    await host().load('load_folder restored; diff -r volume restored', saved);
  });

  test('a backup that exceeds the memory limit fails and names the limit', async () => {
    fill(32 * mib);
    await expect(host().save(`restic_memory_mib() { echo 48; }; ${script}`)).rejects.toThrow(
      'limit on this host is 48 MiB',
    );
  });
});
