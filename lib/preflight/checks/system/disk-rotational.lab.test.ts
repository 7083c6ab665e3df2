import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { labTestsEnabled } from '@/lib/hosts/testing/lab-target';
import { empty } from '@/lib/modules/storage/ceph/checks';
import { closeLab, labSh, outcomeOnLab } from '../../testing/lab';
import { fakeFile, withCondition } from '../testing/lab';
import { rotational } from './disk-rotational';

describe.runIf(labTestsEnabled)('a lab host', { timeout: 60_000 }, () => {
  afterAll(closeLab);

  test('disk.rotational: reads the flag of the disk for /var/lib (faked reading)', async () => {
    const disk = (await labSh('lsblk -ndo NAME | grep -v zram | head -n 1')).trim();
    const queue = (await labSh(`readlink -f /sys/class/block/${disk}/queue/rotational`)).trim();
    expect(await withCondition(fakeFile(queue, '1'), () => outcomeOnLab(rotational))).toMatchObject({
      values: { device: disk, use: 'etcd', turns: expect.stringMatching(/^(yes|virtual)$/) },
    });
    expect(await withCondition(fakeFile(queue, '0'), () => outcomeOnLab(rotational))).toMatchObject({
      state: 'passed',
    });
  });

  test('disk.rotational: is not run on an in-memory file system', async () => {
    const outcome = await withCondition(
      [
        'mkdir -p /var/lib/etcd; mount -t tmpfs slipway-lab /var/lib/etcd',
        'while umount /var/lib/etcd 2>/dev/null; do :; done; rmdir /var/lib/etcd 2>/dev/null || true',
      ],
      () => outcomeOnLab(rotational),
    );
    expect(outcome).toMatchObject({ state: 'not-run', reason: 'unsupported' });
  });

  test('block.empty: requires an empty spare disk', async () => {
    expect(await outcomeOnLab(empty)).toMatchObject({ severity: 'block', values: { count: 0 } });
    const file = path.join(tmpdir(), `slipway-disk-${process.pid}`);
    execFileSync('truncate', ['-s', '10G', file]);
    const device = execFileSync('losetup', ['--find', '--show', file], { encoding: 'utf8' }).trim();
    rmSync(file);
    onTestFinished(() => void execFileSync('losetup', ['--detach', device]));
    const node = `mknod ${device} b $(tr : ' ' < /sys/block/${path.basename(device)}/dev)`;
    await withCondition([node, `rm -f ${device}`], async () => {
      expect(await outcomeOnLab(empty)).toMatchObject({ state: 'passed', values: { devices: device } });
      await labSh(`mkswap -q ${device}`);
      expect(await outcomeOnLab(empty)).toMatchObject({ severity: 'block' });
    });
  });
});
