import { expect, type Page } from '@playwright/test';
import { importPlan, openStep, reload, waitForSave } from '../testing/journey';
import { createAxeBuilder, saveScreenshot } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests the editor's fields for data disks, cgroup v1 and packages from an ISO. */
test.describe.configure({ mode: 'serial' });

const plan = `schemaVersion: 3
name: kylin
hosts:
  - {name: node-1, address: 10.77.2.11, roles: [control-plane, etcd, worker, gateway, build]}
entry:
  api: {kind: host}
  application: {kind: none}
`;

let running: SharedConsole;
let page: Page;
let errors: string[];

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
  await importPlan(page, running.url, plan);
});
test.afterEach(async () => {
  expect((await createAxeBuilder(page).analyze()).violations.map(({ id }) => id)).toEqual([]);
  expect(errors).toEqual([]);
});

const field = (label: string) => page.getByLabel(label, { exact: true });

test('validates the data folder and warns that a data disk will be formatted', async () => {
  await openStep(page, 'Hosts');
  await field('Data folder').fill('/etc/data');
  await expect(page.getByText('/etc/data can’t be the data folder').first()).toBeVisible();
  await field('Data folder').fill('/data');
  await page.getByRole('listitem', { name: 'node-1' }).locator('button[aria-expanded]').last().click();
  await field('Empty data disk to format').fill('/dev/vdb');
  await expect(page.getByText('/dev/vdb on node-1 will be formatted').first()).toBeVisible();
  await field('Data folder').scrollIntoViewIfNeeded();
  await saveScreenshot(page, 'systems-data-folder');
});

test('the editor saves the cgroup v1 option and package repositories', async () => {
  const cgroup = page.getByRole('checkbox', { name: 'Allow cgroup v1' });
  const repositories = field('Package repositories and ISOs');
  const lines = 'kylin-v10 /mnt/kylin\nuos-20 deb https://mirror.example/uos fou main';
  await openStep(page, 'Kubernetes');
  await cgroup.check();
  await openStep(page, 'Artifacts');
  await repositories.pressSequentially('kylin-v10 mnt');
  await expect(page.getByText('A package repository for kylin-v10 can’t be used').first()).toBeVisible();
  await repositories.fill(lines);
  await waitForSave(page);
  await reload(page);
  await expect(repositories).toHaveValue(lines);
  await saveScreenshot(page, 'systems-repositories');
  await openStep(page, 'Kubernetes');
  await expect(cgroup).toBeChecked();
});
