import { expect, type Page } from '@playwright/test';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { samplePlan } from '../../lib/plan/samples';
import { importPlan, planAddress } from '../testing/journey';
import { createAxeBuilder, saveScreenshot, screenshotVariants } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests the built-in manual, which Slipway serves for sites without Internet access. */
test.describe.configure({ mode: 'serial' });

let running: SharedConsole;
let page: Page;
let errors: string[];
const title = () => page.getByRole('heading', { level: 1 });

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
});

test('the top bar links to the manual, which loads images and uses the selected language', async () => {
  await page.getByRole('link', { name: 'Manual', exact: true }).click();
  await page.getByRole('navigation', { name: 'Manual contents' }).getByRole('link', { name: 'Quick start' }).click();
  await expect(title()).toHaveText('Quick start');
  const image = page.getByRole('article').getByRole('img').first();
  await image.scrollIntoViewIfNeeded();
  await expect.poll(() => image.evaluate((element: HTMLImageElement) => element.naturalWidth)).toBeGreaterThan(0);
  const titles: (string | null)[] = [];
  await screenshotVariants(page, 'manual', async () => void titles.push(await title().textContent()));
  expect(titles).toEqual(['Quick start', '快速开始']);
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    expect((await createAxeBuilder(page).analyze()).violations).toEqual([]);
  }
});

test('a search result links to its section', async () => {
  await page.getByRole('searchbox', { name: 'Search the manual' }).fill('rollback');
  await page.keyboard.press('Enter');
  await expect(title()).toHaveText('Results for “rollback”');
  await saveScreenshot(page, 'manual-search');
  await page.getByRole('link', { name: 'Upgrade Kubernetes › Rollback' }).click();
  await expect(page.getByRole('heading', { name: 'Rollback' })).toBeInViewport();
  await saveScreenshot(page, 'manual-section');
  expect(errors).toEqual([]);
});

test('a finding links to its manual page', async () => {
  const plan = samplePlan((each) => {
    each.kubernetes.overrides.kubeadm = 'kind: Nonsense';
    for (const host of each.hosts) host.ssh.credential = '';
  });
  await importPlan(page, running.url, planToYaml(plan));
  await page.goto(`${planAddress(page)}/review`);
  const link = page.locator('a[href="/manual/install/overrides"]').first();
  // The page may render the link again while it loads, and this action doesn't retry.
  await expect(() => link.scrollIntoViewIfNeeded()).toPass({ timeout: 30_000 });
  await saveScreenshot(page, 'manual-finding');
  const opened = page.context().waitForEvent('page');
  await link.click();
  await expect((await opened).getByRole('heading', { level: 1 })).toHaveText('Overrides');
});

test('the manual route serves no files outside the manual', async () => {
  for (const address of ['develop/testing', 'start/none', '..%2F..%2FREADME', 'images/..%2F..%2Fpackage.json'])
    expect((await page.request.get(`${running.url}/manual/${address}`)).status(), address).toBe(404);
});
