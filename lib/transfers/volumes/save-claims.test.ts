import { once } from 'node:events';
import { describe, expect, test } from 'vitest';
import { pendingLabel } from '@/lib/runbook/backup-scope';
import { FakeCluster, gib, samplePodWithClaims } from './testing/fake-cluster';
import { VolumeFailure } from './volume-hosts';

const live = (fallback: string) => ({ method: 'live', fallback });
const removesAll = /remove_temporary slipway-backup-\w{18}$/;

describe('snapshots', () => {
  test.each([[[samplePodWithClaims('db', ['data'])]], [[]]])(
    'backs up a Longhorn volume from a clone outside the team’s namespace (%#)',
    async (pods) => {
      const cluster = new FakeCluster({ data: { on: 'longhorn' } }, pods);
      expect(await cluster.save()).toMatchObject({ data: { method: 'snapshot' } });
      const name = cluster.created[0]?.metadata?.name ?? '';
      expect(name.length).toBeLessThanOrEqual(40);
      expect(cluster.created).toMatchObject([
        { kind: 'Snapshot', spec: { volume: 'pvc-1', createSnapshot: true } },
        {
          kind: 'Volume',
          spec: { dataSource: `snap://pvc-1/${name}`, numberOfReplicas: 1, accessMode: 'rwo', size: `${10 * gib}` },
        },
        { kind: 'PersistentVolume', spec: { csi: { volumeHandle: name, fsType: 'xfs' } } },
        { kind: 'PersistentVolumeClaim', metadata: { namespace: 'slipway-storage' } },
      ]);
      expect(JSON.stringify(cluster.created)).not.toContain('share');
      expect(cluster.ran(/pause_pods|namespace=shop/)).toEqual([]);
      expect(cluster.commands.at(-1)).toMatch(removesAll);
    },
  );

  test.each([
    ['all space is allocated', { scheduledGib: 61 }, 'no-room'],
    ['all disks are nearly full', { availableGib: { a: 29, b: 29 } }, 'no-room'],
    ['the clone would fill a disk almost to its limit', { availableGib: { a: 31, b: 31 } }, 'no-room'],
    ['Longhorn chooses a nearly full disk', { availableGib: { a: 90, b: 29 }, cloneStatus: {} }, 'no-room'],
    [
      'the clone can’t be scheduled',
      { cloneStatus: { conditions: [{ type: 'Scheduled', status: 'False' }] } },
      'no-room',
    ],
    [
      'cloning keeps failing',
      { cloneStatus: { cloneStatus: { state: 'failed', attemptCount: 3 } } },
      'snapshot-failed',
    ],
    ['cloning never ends', { cloneStatus: { cloneStatus: { state: 'initiated' } } }, 'snapshot-failed'],
  ])('falls back to a live copy with a warning when %s', async (_title, state, fallback) => {
    const cluster = Object.assign(new FakeCluster({ data: { on: 'longhorn' } }), state);
    expect(await cluster.save()).toMatchObject({ data: live(fallback) });
    expect(cluster.log.at(-1)).toContain('PostgreSQL in 订单库 was copied while running');
  });

  test('CephFS is read through the application’s mount, and its snapshot is recorded before it exists', async () => {
    const cluster = new FakeCluster({ data: { on: 'cephfs' } });
    expect(await cluster.save()).toMatchObject({ data: { method: 'snapshot' } });
    expect(cluster.ran(/ConfigMap|snapshot create|mount_claims/)).toEqual(['ConfigMap', 'snapshot create']);
    expect(cluster.ran(/^a: folder=\$\(cephfs_snapshot.*save_folder/s)).toHaveLength(1);
  });

  test.each([
    /get volumes.longhorn.io '?slipway-backup/,
    /get nodes.longhorn/,
    /get snapshots.*json$/,
    /deletionTimestamp/,
    /ready_nodes/,
  ])('still uses the clone if the request %s fails three times', async (request) => {
    let asked = 0;
    const cluster = new FakeCluster({ data: { on: 'longhorn' } }).on(request, () => {
      if (asked++ < 3) throw new VolumeFailure('etcdserver: leader changed');
    });
    expect((await cluster.save()).data?.method).toBe('snapshot');
    expect(asked).toBeGreaterThan(3);
  });

  test('gives up a clone whose status can never be read', async () => {
    const cluster = new FakeCluster({ data: { on: 'longhorn' } }).fails(/get volumes.longhorn.io '?slipway-backup/);
    expect(await cluster.save()).toMatchObject({ data: live('snapshot-failed') });
  });

  const pausing = () => new FakeCluster({ data: { on: 'longhorn', method: 'pause' } });

  test('a single claim that is set to pause is paused only for its snapshot', async () => {
    const cluster = pausing();
    expect((await cluster.save()).data?.method).toBe('snapshot');
    expect(cluster.ran(/\w+_pods|Snapshot$|\bVolume$/).join()).toBe('pause_pods,Snapshot,resume_pods,Volume');
  });

  test.each([
    [/resume_pods/, 'snapshot', 'overrun'],
    [/pause_pods/, 'snapshot', 'pause-failed'],
    [/Snapshot$/, 'paused', undefined],
    [/mount_claims/, 'paused', undefined],
  ])('if %s fails, such a claim is saved as %s instead of live', async (command, method, fallback) => {
    const { data } = await pausing().fails(command).save();
    expect([data?.method, data?.fallback]).toEqual([method, fallback]);
  });

  const dataAndLog = (method = 'pause') =>
    new FakeCluster({ data: { on: 'longhorn', method }, wal: { on: 'longhorn' } });

  test('by default no pod is paused, and a database with several claims gets a warning', async () => {
    const cluster = dataAndLog('auto');
    expect(await cluster.save()).toMatchObject({ data: { method: 'snapshot', fallback: 'separate' } });
    expect(cluster.ran(/\w+_pods|Snapshot$|\bVolume$/).join()).toBe('Snapshot,Snapshot,Volume,Volume');
    expect(cluster.log.at(-1)).toContain('PostgreSQL in 订单库 has several volumes');
    expect((await dataAndLog('live').save()).wal).not.toHaveProperty('fallback');
  });

  test('other claims still use snapshots if one claim is too large to clone', async () => {
    const cluster = new FakeCluster({ files: { on: 'longhorn' }, data: { on: 'cephfs' } });
    cluster.scheduledGib = 61;
    expect(await cluster.save()).toMatchObject({ files: live('no-room'), data: { method: 'snapshot' } });
  });

  test('if one claim is set to pause, all snapshots are taken in one pause and cloned afterwards', async () => {
    const cluster = dataAndLog();
    expect(await cluster.save()).toMatchObject({ data: { method: 'snapshot' }, wal: { method: 'snapshot' } });
    expect(cluster.ran(/\w+_pods|Snapshot$|\bVolume$/).join()).toBe(
      'pause_pods,Snapshot,Snapshot,resume_pods,Volume,Volume',
    );
  });

  test('a data claim is not recorded as a snapshot if its log claim was saved at a different time', async () => {
    const copied = { method: 'paused' };
    expect(
      await dataAndLog()
        .fails(/-0002\nmount_claims/)
        .save(),
    ).toMatchObject({ data: copied, wal: copied });
    expect(
      await dataAndLog()
        .fails(/resume_pods/)
        .save(),
    ).toMatchObject({ data: live('overrun'), wal: live('overrun') });
  });

  test('a faulted volume fails before any snapshot, and the pod’s other claim is saved', async () => {
    const cluster = dataAndLog('auto').fails(/refuse_faulted '?wal/, 'faulted');
    await expect(cluster.save()).rejects.toThrow('shop/wal: faulted');
    expect([Object.keys(cluster.recorded), cluster.ran(/Snapshot$/).length]).toEqual([['data'], 1]);
  });

  test.each([/pause_pods/, /Snapshot$/, / Volume$/, /mount_claims/, /save_folder/])(
    'cancelling at %s resumes the pods and cleans up',
    async (moment) => {
      const cluster = dataAndLog();
      await expect(cluster.on(moment, () => cluster.cancel.abort()).save()).rejects.toThrow('aborted');
      expect([cluster.recorded, cluster.ran(/\w+_pods/)]).toEqual([{}, ['pause_pods', 'resume_pods']]);
      expect(cluster.commands.at(-1)).toMatch(removesAll);
    },
  );
});

describe('pausing pods during a backup', () => {
  const data = { on: 'nfs', method: 'pause' } as const;
  const shared = (node = 'b') =>
    new FakeCluster({ data }, [samplePodWithClaims('db', ['data']), samplePodWithClaims('web', ['data'], node)]);

  test('pauses the pods on all hosts, and only for the second copy pass', async () => {
    const cluster = shared();
    expect(await cluster.save()).toMatchObject({ data: { method: 'paused', database: 'PostgreSQL' } });
    expect(cluster.ran(/.: \w+_pods|(live|paused)$/m).join()).toBe(
      'live,a: pause_pods,b: pause_pods,paused,a: resume_pods,b: resume_pods',
    );
  });

  test('saves a pod’s other claims in the same pause without pausing another application', async () => {
    const pods = [samplePodWithClaims('db', ['data', 'wal', 'logs']), samplePodWithClaims('web', ['logs'], 'b')];
    const cluster = new FakeCluster({ data, wal: { on: 'longhorn' }, logs: { on: 'nfs' } }, pods);
    expect(await cluster.save()).toMatchObject({
      data: { method: 'paused' },
      wal: { method: 'paused' },
      logs: { method: 'live' },
    });
    expect(cluster.ran(/.: pause_pods/)).toEqual(['a: pause_pods']);
  });

  test('does not pause a pod while its startup probe is running', async () => {
    const cluster = shared();
    const containerStatuses = [{ state: { running: {} }, started: false }];
    Object.assign(cluster.pods[1]?.status ?? {}, { containerStatuses });
    expect(await cluster.save()).toMatchObject({ data: live('pause-failed') });
    expect(cluster.ran(/pause_pods/)).toEqual([]);
  });

  test('does not pause pods if the claim that sets the time limit cannot be read', async () => {
    const cluster = new FakeCluster({ data, wal: { on: 'nfs' } }).fails(/save_folder data/);
    await expect(cluster.save()).rejects.toThrow('shop/data');
    expect([cluster.recorded, cluster.ran(/pause_pods/)]).toMatchObject([{ wal: live('pause-failed') }, []]);
  });

  test('does not record a backup as paused if any pod could write during the pause', async () => {
    expect(
      await shared()
        .fails(/b: resume_pods/)
        .save(),
    ).toMatchObject({ data: live('overrun') });
    const joined = shared();
    joined.on(/paused$/m, () => joined.pods.push(samplePodWithClaims('new', ['data'])));
    for (const cluster of [joined, shared('lost'), shared().fails(/b: pause_pods/)]) {
      expect(await cluster.save()).toMatchObject({ data: live('pause-failed') });
      expect(cluster.ran(/resume_pods/)).toHaveLength(cluster.ran(/pause_pods/).length);
    }
  });

  test.each([
    [{ exec: {} }, ['19'], undefined],
    [{ tcpSocket: { port: 1 }, failureThreshold: 1 }, ['30'], undefined],
    [{ httpGet: { port: 1 }, failureThreshold: 1 }, [], 'probe'],
  ])('resumes pods before the liveness probe %j restarts the container', async (probe, limits, fallback) => {
    const cluster = new FakeCluster({ data }, [samplePodWithClaims('db', ['data'], 'a', probe)]);
    expect([(await cluster.save()).data?.fallback, cluster.ran(/(?<=pause_pods \S+ )\d+/)]).toEqual([fallback, limits]);
  });
});

describe('backing up a volume in place', () => {
  const unused = () => new FakeCluster({ data: { on: 'nfs' } }, []);

  test('records a volume as idle only if no pod ran before, during or after the backup', async () => {
    expect((await unused().save()).data?.method).toBe('idle');
    for (const phase of ['Running', 'Succeeded']) {
      const cluster = unused();
      cluster.on(/save_folder/, () =>
        cluster.pods.push({ ...samplePodWithClaims(`p${cluster.pods.length}`, ['data']), status: { phase } }),
      );
      expect((await cluster.save()).data?.method).toBe('live');
    }
  });

  test('reads through the application’s mount without a helper pod, even if the application moves', async () => {
    const cluster = new FakeCluster({ data: { on: 'nfs' } });
    cluster.on(/^a: .*save_folder/s, (signal) => {
      cluster.pods = [samplePodWithClaims('moved', ['data'], 'b')];
      return signal && once(signal, 'abort');
    });
    await cluster.save();
    expect(cluster.ran(/^.(?=: .*save_folder)|mount_claims/s)).toEqual(['a', 'b']);
  });

  test('refuses a claim whose restore is unfinished', async () => {
    const cluster = new FakeCluster({ data: { on: 'nfs', labels: { [pendingLabel]: 'true' } } });
    await expect(cluster.save()).rejects.toThrow('restore is unfinished');
    expect(cluster.recorded).toEqual({});
  });

  test.each(['Pause', 'dump'])('warns about the unusable setting "%s" and saves the volume', async (method) => {
    const cluster = new FakeCluster({ data: { on: 'nfs', method } });
    expect((await cluster.save()).data?.method).toBe('live');
    expect(cluster.log[0]).toMatch(/annotation slipway.io\/backup\S* is invalid/);
  });
});

describe('database dumps', () => {
  const data = { on: 'longhorn', method: 'dump', command: 'mysqldump -phunter2 -A' } as const;

  test('writes the dump before the snapshot and removes it afterwards', async () => {
    const cluster = new FakeCluster({ data });
    expect((await cluster.save()).data?.method).toBe('dump');
    expect(cluster.ran(/lease_dump|dump_into|Snapshot$/)).toEqual(['lease_dump', 'dump_into', 'Snapshot']);
    expect(cluster.commands.at(-1)).toMatch(removesAll);
  });

  test('stops a dump whose storage no longer responds', async () => {
    const cluster = new FakeCluster({ data: { ...data, on: 'nfs' } })
      .on(/dump_into/, (signal) => signal && once(signal, 'abort'))
      .fails(/pod_folder/, 'nas does not respond');
    await expect(cluster.save()).rejects.toThrow('shop/data: nas does not respond');
    expect(cluster.log.join()).toContain('without a dump. nas does not respond');
  });

  test('reports a failed dump without exposing its password', async () => {
    const cluster = new FakeCluster({ data }).fails(/dump_into/, `bad line: ${data.command}, value 'hunter2'`);
    expect(await cluster.save()).toMatchObject({ data: { method: 'snapshot', fallback: 'dump-failed' } });
    expect(cluster.log.join()).toContain('bad line: mysqldump');
    expect([cluster.log, cluster.commands].join()).not.toContain('hunter2');
  });
});
