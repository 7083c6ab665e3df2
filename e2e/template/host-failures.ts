import { expect, test } from '@playwright/test';
import { lab } from '../testing/lab';
import { longhorn, ofVolume, volumeOf } from '../testing/longhorn';
import { livePods } from '../testing/placement';
import { databasePod, waitForOrders } from '../testing/reference-app';
import { expectStorageStatus, slowPollOptions } from '../testing/volume-writer';
import type { TemplateCluster } from './cluster';
import { firstHosts, kubectl, waitUntilWhole } from './hosts';
import { startLocalClient } from './local-client';
import { predictLoss } from './predictions';
import { moveVolumesTo, underWrites } from './workloads';

/** Fails the host of both volumes under writes, and brings it back after they have moved. No one confirms the failure. */
async function failAndReturn(cluster: TemplateCluster, host: string, fault: 'kill' | 'cut'): Promise<void> {
  const { facts, page, plan, apps } = cluster;
  const survivor = facts.hosts.find(({ name }) => name !== host)?.name ?? '';
  const stored = () => Promise.all([apps.orders, apps.files].map((app) => waitForOrders(cluster.entry, app)));
  // An open cluster page would take processor time from the failover.
  await page.goto(plan);
  try {
    const compare = await predictLoss(cluster, host);
    const gaps = await underWrites(cluster, () => lab.run(fault, host));
    console.log(`${fault} ${host}: database ${gaps.database / 1000} s, shared volume ${gaps.sharedVolume / 1000} s`);
    compare('orders', gaps.database);
    compare('files', gaps.sharedVolume);
    const moved = await livePods(survivor, apps.orders.database);
    expect(moved.map((pod) => pod.host === host)).toEqual([false]);
    await expectStorageStatus(page, plan, 'Degraded');

    const beforeReturn = await stored();
    console.log(`${host} returns`);
    await underWrites(cluster, () => lab.run('start', host).then(() => waitUntilWhole(facts)));
    expect(await stored()).toEqual(beforeReturn.map((ids) => expect.arrayContaining(ids)));
    expect(await livePods(survivor, apps.orders.database)).toEqual(moved);
    await expectStorageStatus(page, plan, 'Up');
  } finally {
    await lab.run('start', host);
  }
}

/** Cuts the host off until its volume is detached, while no other host can take PostgreSQL. */
async function returnBeforeAttach(cluster: TemplateCluster, host: string): Promise<void> {
  const volume = await volumeOf(`-l ${cluster.apps.orders.database}`);
  const others = `nodes -l kubernetes.io/hostname!=${host}`;
  // Unlike a cordon, a taint leaves Longhorn's replicas schedulable.
  await kubectl(`taint --overwrite ${others} no-room=true:NoSchedule`);
  await underWrites(cluster, async () => {
    try {
      await lab.run('cut', host);
      await expect(async () => {
        expect(await ofVolume(volume, '.status.state')).toBe('detached');
        expect(await kubectl(`get node ${host} -o 'jsonpath={.status.volumesInUse}'`)).not.toContain(volume);
      }).toPass(slowPollOptions);
      await lab.run('start', host);
      await kubectl(`wait node/${host} --for=condition=Ready --timeout=10m`);
    } finally {
      await lab.run('start', host);
      await kubectl(`taint ${others} no-room-`);
    }
    await waitUntilWhole(cluster.facts);
  });
}

/**
 * The old PostgreSQL may keep committing to the disconnected host's replica. Expects that replica to be rebuilt, and
 * none of those writes to reach the volume.
 */
async function expectOneWriter(cluster: TemplateCluster, host: string, cutOff: () => Promise<void>): Promise<void> {
  const { entry, apps } = cluster;
  const replica = `replicas.longhorn.io -l longhornvolume=${await volumeOf(`-l ${apps.orders.database}`)},longhornnode=${host}`;
  const timeOf = async (field: string) =>
    Date.parse(await longhorn(`get ${replica} -o 'jsonpath={.items[0].spec.${field}}'`));
  const client = await startLocalClient(host, apps.orders);
  try {
    const beforeCut = await client.acknowledged();
    const began = Date.now();
    await cutOff();

    expect(await timeOf('healthyAt'), 'the end of the rebuild').toBeGreaterThan(began);
    const stored = new Set(await waitForOrders(entry, apps.orders));
    expect(beforeCut.filter(({ id }) => !stored.has(id))).toEqual([]);
    const local = await client.acknowledged();
    console.log(`${local.filter(({ id }) => !stored.has(id)).length} writes of a client on ${host} were discarded`);
    const replacedAt = Date.parse(await kubectl(`get pod ${databasePod} -o 'jsonpath={.metadata.creationTimestamp}'`));
    expect(local.filter(({ id, at }) => at > replacedAt && stored.has(id))).toEqual([]);
  } finally {
    await client.remove();
  }
}

export function testHostFailures(cluster: TemplateCluster): void {
  async function prepareHost(index: number): Promise<string> {
    const host = cluster.facts.hosts[index]?.name ?? '';
    await waitUntilWhole(cluster.facts);
    await moveVolumesTo(cluster, host);
    await waitUntilWhole(cluster.facts);
    return host;
  }

  for (const [index, name] of firstHosts.entries())
    test(`host ${index + 1} is killed: both volumes move and lose no write`, { tag: `@kill-${name}` }, async () =>
      failAndReturn(cluster, await prepareHost(index), 'kill'),
    );

  test('a host is cut off and returns, and the volume never has two writers', { tag: '@cut-off' }, async () => {
    const host = await prepareHost(2);
    await expectOneWriter(cluster, host, () => failAndReturn(cluster, host, 'cut'));
  });

  test('a host that returns before the volume has moved gets its replica rebuilt', {
    tag: '@early-return',
  }, async () => {
    await waitUntilWhole(cluster.facts);
    const host = await kubectl(`get pod ${databasePod} -o 'jsonpath={.spec.nodeName}'`);
    await expectOneWriter(cluster, host, () => returnBeforeAttach(cluster, host));
  });
}
