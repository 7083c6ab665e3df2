import { expect, test } from '@playwright/test';
import { lab } from '../testing/lab';
import { livePods } from '../testing/placement';
import { databasePod, waitForOrders } from '../testing/reference-app';
import { expectStorageStatus } from '../testing/volume-writer';
import type { TemplateCluster } from './cluster';
import { firstHosts, kubectl, waitUntilWhole } from './hosts';
import { startLocalClient } from './local-client';
import { moveVolumesTo, underWrites } from './workloads';

/** Fails the host of both volumes under writes, and brings it back after they have moved. No one confirms the failure. */
async function failAndReturn(cluster: TemplateCluster, host: string, fault: 'kill' | 'cut'): Promise<void> {
  const { facts, page, plan, apps } = cluster;
  const survivor = facts.hosts.find(({ name }) => name !== host)?.name ?? '';
  const stored = () => Promise.all([apps.orders, apps.files].map((app) => waitForOrders(cluster.entry, app)));
  // An open cluster page would take processor time from the failover.
  await page.goto(plan);
  try {
    const gaps = await underWrites(cluster, () => lab.run(fault, host));
    console.log(`${fault} ${host}: database ${gaps.database / 1000} s, shared volume ${gaps.sharedVolume / 1000} s`);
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

  test('a host is cut off and returns, and the database never has two writers', { tag: '@cut-off' }, async () => {
    const host = await prepareHost(2);
    const client = await startLocalClient(host, cluster.apps.orders);
    try {
      const beforeCut = await client.acknowledged();
      await failAndReturn(cluster, host, 'cut');

      const stored = new Set(await waitForOrders(cluster.entry, cluster.apps.orders));
      expect(beforeCut.filter(({ id }) => !stored.has(id))).toEqual([]);
      const local = await client.acknowledged();
      console.log(`${local.filter(({ id }) => !stored.has(id)).length} writes of a client on ${host} were discarded`);
      const startedAt = await kubectl(
        `get pod ${databasePod} -o 'jsonpath={.status.containerStatuses[0].state.running.startedAt}'`,
      );
      expect(
        (Math.max(...local.map(({ at }) => at)) - Date.parse(startedAt)) / 1000,
        'seconds for which the old PostgreSQL committed after the new one had started',
      ).toBeLessThan(0);
    } finally {
      await client.remove();
    }
  });
}
