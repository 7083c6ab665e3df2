import { expect, test } from '@playwright/test';
import type { HealthReport } from '@/lib/watch/reports';
import { lab } from '../testing/lab';
import { deleteReplica, longhorn, ofVolume, volumeOf } from '../testing/longhorn';
import { slowPollOptions } from '../testing/volume-writer';
import type { TemplateCluster } from './cluster';
import { kubectl, waitUntilWhole } from './hosts';
import { expectArchiveIntact, underWrites } from './workloads';

const disk = '/var/lib/longhorn';
const filler = `${disk}/filler`;
const words = (text: string) => text.split(/\s+/).filter(Boolean).sort();
const foldersOn = async (host: string) => words(await lab.ssh(host, `ls ${disk}/replicas`));
const ofReplicas = async (selector: string, path: string) =>
  words(await longhorn(`get replicas.longhorn.io -l ${selector} -o 'jsonpath={.items[*]${path}}'`));

/** Fills the disks to this usage as Longhorn measures it, while `action` runs. */
async function withFullDisks(hosts: string[], percent: number, action: () => Promise<unknown>): Promise<void> {
  const bytes = `$(( $(stat -f -c '(%f - %b * ${100 - percent} / 100) * %S' ${disk}) ))`;
  try {
    for (const host of hosts) await lab.ssh(host, `fallocate -l ${bytes} ${filler} && sync ${filler}`);
    for (const host of hosts)
      await expect.poll(() => measuredUsage(host), slowPollOptions).toBeGreaterThan(percent - 1);
    await action();
  } finally {
    await lab.run('start', ...hosts);
    for (const host of hosts) await lab.ssh(host, `rm -f ${filler}`);
  }
}

async function measuredUsage(host: string): Promise<number> {
  const read = async (field: string) =>
    Number(await longhorn(`get nodes.longhorn.io ${host} -o 'jsonpath={.status.diskStatus.*.${field}}'`));
  return 100 - (100 * (await read('storageAvailable'))) / (await read('storageMaximum'));
}

/** Turns the host off, and backdates the failure of its replica, which is all that Longhorn knows of the duration. */
async function turnOffForDays(host: string, volume: string, days: number): Promise<void> {
  const selector = `longhornvolume=${volume},longhornnode=${host}`;
  const [replica] = await ofReplicas(selector, '.metadata.name');
  const failedAt = new Date(Date.now() - days * 86_400_000).toISOString().replace(/\.\d+/, '');
  try {
    await lab.run('kill', host);
    await expect(async () => {
      expect(await ofReplicas(selector, '.spec.failedAt')).toHaveLength(1);
      expect(await ofReplicas(selector, '.status.ownerID')).not.toEqual([host]);
      expect(await ofVolume(volume, '.status.robustness')).toBe('degraded');
      await longhorn(
        `patch replicas.longhorn.io ${replica} --type merge -p '${JSON.stringify({ spec: { failedAt } })}'`,
      );
    }).toPass(slowPollOptions);
    if (days > 30) await expect.poll(() => ofReplicas(selector, '.metadata.name'), slowPollOptions).toEqual([]);
  } finally {
    await lab.run('start', host);
  }
}

export function testStorage(cluster: TemplateCluster): void {
  const problems = async () => (await cluster.api.send<HealthReport>('GET', 'health')).problems;
  const spaceAdvice = async () =>
    (await problems())
      .filter(({ action }) => action.name === 'free-space')
      .map(({ capability }) => capability?.detail.key);

  async function whole() {
    await waitUntilWhole(cluster.facts);
    const hosts = cluster.facts.hosts.map(({ name }) => name);
    const database = await volumeOf(`-l ${cluster.apps.orders.database}`);
    const attachedTo = await ofVolume(database, '.status.currentNodeID');
    return { hosts, database, attachedTo, other: hosts.findLast((name) => name !== attachedTo) ?? '' };
  }
  const powerCut = (hosts: string[]) => lab.run('kill', ...hosts).then(() => lab.run('start', ...hosts));

  test('a host that was off for a week reuses its replicas', { tag: '@week-off' }, async () => {
    const { database, other } = await whole();
    const timeouts = await longhorn("get volumes.longhorn.io -o 'jsonpath={.items[*].spec.staleReplicaTimeout}'");
    expect([...new Set(words(timeouts))]).toEqual(['43200']);
    const before = await foldersOn(other);
    await underWrites(cluster, () => turnOffForDays(other, database, 7).then(whole));
    expect(await foldersOn(other)).toEqual(before);
  });

  test('a dead copy is reported and removed, and an unknown volume’s is kept', { tag: '@leftovers' }, async () => {
    const { database, other } = await whole();
    const [dead] = await ofReplicas(`longhornvolume=${database},longhornnode=${other}`, '.spec.dataDirectoryName');
    await turnOffForDays(other, database, 31).then(whole);
    // What an etcd restore leaves of a volume that is newer than the snapshot.
    const unknown = 'pvc-newer-0a1b2c3d';
    await lab.ssh(other, `cd ${disk}/replicas && mkdir -p ${unknown} && cp ${dead}/volume.meta ${unknown}`);
    const orphans = async () => words(await longhorn("get orphans.longhorn.io -o 'jsonpath={..DataName}'"));
    await expect.poll(orphans, slowPollOptions).toEqual(expect.arrayContaining([dead, unknown]));
    const kinds = async () => (await problems()).map(({ kind }) => kind);
    await expect.poll(kinds, slowPollOptions).toContain('leftover-replicas');

    await underWrites(cluster, async () => {
      await (await cluster.api.start('remove-leftover-replicas')).endsAs('succeeded');
      expect((await foldersOn(other)).filter((name) => name === dead || name === unknown)).toEqual([unknown]);
      await (await cluster.api.start('remove-leftover-replicas', { unverified: 'yes' })).endsAs('succeeded');
    });
    expect(await foldersOn(other)).toEqual(await ofReplicas(`longhornnode=${other}`, '.spec.dataDirectoryName'));
    await expect.poll(kinds, slowPollOptions).not.toContain('leftover-replicas');
  });

  test('volumes return from a power cut on disks that are 87 % full', { tag: '@power-cut' }, async () => {
    const { hosts } = await whole();
    await withFullDisks(hosts, 87, () => underWrites(cluster, () => powerCut(hosts).then(whole)));
  });

  test('beyond the limit, the alert says to free space, which brings the data back', { tag: '@too-full' }, async () => {
    const { hosts } = await whole();
    await underWrites(cluster, async () => {
      await withFullDisks(hosts, 92, async () => {
        await powerCut(hosts);
        // The order in which the hosts boot decides whether volumes are faulted or only degraded.
        await expect.poll(spaceAdvice, slowPollOptions).toContainEqual(expect.stringMatching(/NeedSpace$/));
      });
      await whole();
    });
  });

  test('a stopped application’s missing replica alerts, holds up a drain and is rebuilt', {
    tag: '@stopped',
  }, async () => {
    const { attachedTo: drained, other } = await whole();
    const archive = await volumeOf(`-l ${cluster.apps.archive.pods}`);
    await withFullDisks([other], 92, async () => {
      await deleteReplica(archive, other);
      await expect.poll(spaceAdvice, slowPollOptions).toContain('replicasNeedSpace');
      const run = await cluster.api.start('enter-maintenance', { host: drained, accept: 'yes' });
      await run.logs(`free disk space on ${other}`);
      await run.cancel();
      await cluster.api.idle();
      expect(await kubectl(`get node ${drained} -o 'jsonpath={.spec.unschedulable}'`)).toBe('');
    });
    await expect
      .poll(() => ofReplicas(`longhornvolume=${archive}`, '.spec.healthyAt'), slowPollOptions)
      .toHaveLength(3);
    await expect.poll(() => ofVolume(archive, '.status.state'), slowPollOptions).toBe('detached');
    await expectArchiveIntact(cluster);
  });
}
