import { expect, test } from '@playwright/test';
import { templateCluster } from './template/cluster';
import { testHostFailures } from './template/host-failures';
import { kubectl, waitUntilWhole } from './template/hosts';
import { testQuietDatabase } from './template/quiet-database';
import { testStorage } from './template/storage';
import { testTenVolumes } from './template/ten-volumes';
import { testTotalLoss } from './template/total-loss';
import { testUpgrade } from './template/upgrade';
import { expectArchiveIntact, underWrites } from './template/workloads';
import { longhorn, volumeOf } from './testing/longhorn';
import { expectStorageStatus } from './testing/volume-writer';

/**
 * The first template as users install it: Rainbond on Longhorn, with three replicas and unchanged settings, probes and
 * requests. On a kept cluster, `-g @TAG` repeats one test (docs/develop/testing.md).
 */
const cluster = templateCluster();

test('each application stores its data on a volume with a replica on every host', { tag: '@workloads' }, async () => {
  const { apps, facts, page, plan } = cluster;
  await waitUntilWhole(facts);
  for (const [selector, mode] of [
    [apps.orders.database, 'ReadWriteOnce'],
    [apps.files.pods, 'ReadWriteMany'],
    [apps.archive.pods, 'ReadWriteOnce'],
  ]) {
    expect(await kubectl(`get pvc -l ${selector} -o 'jsonpath={.items[*].status.accessModes[*]}'`)).toBe(mode);
    const replicas = `replicas.longhorn.io -l longhornvolume=${await volumeOf(`-l ${selector}`)}`;
    const hosts = await longhorn(`get ${replicas} -o 'jsonpath={.items[*].spec.nodeID}'`);
    expect(hosts.split(' ').sort()).toEqual(facts.hosts.map(({ name }) => name).sort());
  }
  await underWrites(cluster, () => expectArchiveIntact(cluster));
  await expectStorageStatus(page, plan, 'Up');
});

testUpgrade(cluster);
testHostFailures(cluster);
testStorage(cluster);
testQuietDatabase(cluster);
testTenVolumes(cluster);
testTotalLoss(cluster);
