import { expect, test } from '@playwright/test';
import * as answers from '@/app/api/v1/answers';
import { install } from '../testing/journey';
import { waitForRainbondInstall } from '../testing/rainbond';
import { expectStorageStatus } from '../testing/volume-writer';
import type { TemplateCluster } from './cluster';
import { waitUntilWhole } from './hosts';
import { expectArchiveIntact, underWrites } from './workloads';

/** Needs a kept cluster that an earlier release installed (docs/develop/testing.md). */
export function testUpgrade(cluster: TemplateCluster): void {
  test('one reviewed Install gives an earlier release’s cluster all fixes', { tag: '@upgrade' }, async () => {
    const { api, facts, page, plan } = cluster;
    const readReview = async () => answers.review.parse(await api.send('GET', 'review'));
    const offeredUpdate = async () => (await readReview()).findings.find(({ id }) => id === 'plan.update');
    test.skip(!(await offeredUpdate()), 'the cluster has all fixes');
    await api.idle();
    await waitUntilWhole(facts);

    await page.goto(`${plan}/cluster`);
    await page
      .getByText(/^(Update the plan and review|Review the install)$/)
      .first()
      .click();
    await page.waitForURL(/\/review$/);
    const { fixes } = await readReview();
    console.log(`fixes: ${fixes.map(({ id }) => id).join(', ')}`);
    expect(fixes).not.toEqual([]);
    for (const { detail } of fixes) await expect(page.getByRole('main')).toContainText(detail);

    await underWrites(cluster, async () => {
      await install(page);
      await waitForRainbondInstall(page, 45);
      await waitUntilWhole(facts);
    });
    expect(await offeredUpdate()).toBeUndefined();
    await expectArchiveIntact(cluster);
    await expectStorageStatus(page, plan, 'Up');
  });
}
