import { expect, test } from '@playwright/test';
import { downloadKey, openBackups, slipwayFromBackup } from '../recovery/backups';
import { planName } from '../recovery/platform';
import { signIn } from '../smoke/ready';
import { acceptHostKeys, waitForSave } from '../testing/journey';
import { startWithTypedName } from '../testing/operations';
import { waitForRainbondInstall } from '../testing/rainbond';
import { waitForOrders } from '../testing/reference-app';
import { expectStorageStatus } from '../testing/volume-writer';
import { backUpFromSnapshots } from './backup';
import { attachSlipway, type TemplateCluster } from './cluster';
import { newHosts, waitUntilWhole } from './hosts';
import { claimOf, expectArchiveIntact, underWrites } from './workloads';

export function testTotalLoss(cluster: TemplateCluster): void {
  test('all hosts and Slipway are lost, and the platform is restored on new ones', { tag: '@loss' }, async ({
    browser,
  }) => {
    const { apps, entry, login, backupFolder } = cluster;
    const stored = () => Promise.all([apps.orders, apps.files].map((app) => waitForOrders(entry, app)));
    let beforeBackup: number[][] = [];
    let backup = '';
    await waitUntilWhole(cluster.facts);
    await underWrites(cluster, async () => {
      beforeBackup = await stored();
      backup = await backUpFromSnapshots(
        cluster,
        await Promise.all([apps.orders.database, apps.files.pods].map(claimOf)),
      );
    });
    await openBackups(cluster.page);
    const key = await downloadKey(cluster.page);

    // The old Slipway is deleted only after the new one has opened the backup, so a failure here costs no cluster.
    const successor = await slipwayFromBackup(browser, cluster.facts, backupFolder, key);
    await cluster.running.stop(cluster.page);
    const facts = await newHosts(...cluster.facts.hosts.map(({ name }) => name));
    await attachSlipway(cluster, { ...successor, facts });
    const { page, plan, api } = cluster;
    await page.goto(plan);
    await acceptHostKeys(page, facts);
    await waitForSave(page);
    await page.goto(`${plan}/operations/restore-platform?backup=${backup}`);
    await startWithTypedName(page, 'Restore platform…', planName, `Restore ${planName}`);
    const pressed = Date.now();
    await waitForRainbondInstall(page, 45);
    console.log(`restore: ${Math.round((Date.now() - pressed) / 1000)} s`);
    await api.send('PUT', 'backups/schedule', { schedule: null });

    expect(await stored()).toEqual(beforeBackup.map((ids) => expect.arrayContaining(ids)));
    expect(await (await signIn(entry, login)).applications()).toEqual(expect.arrayContaining(Object.keys(apps)));
    await expectArchiveIntact(cluster);
    await underWrites(cluster, () => waitUntilWhole(facts));
    await expectStorageStatus(page, plan, 'Up');
  });
}
