import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { Repository } from '../../lib/recovery/repository';
import { speedUpKeys } from '../../lib/recovery/testing/fast-keys';
import { provideRestic } from '../../lib/recovery/testing/restic';
import { realRestic } from '../../lib/recovery/testing/servers';
import { planFileOf, saveSmallBackup, smallSnapshots } from '../../lib/recovery/testing/small-backup';
import { deleteBackup, downloadKey, showContents } from '../recovery/backups';
import { type RunningConsole, startConsoleWithDatabase } from '../testing/console';
import { type FakeCluster, fakeCluster } from '../testing/fake-cluster';
import { storeFakePlan } from '../testing/fake-install';
import {
  createOwner,
  field,
  openWithDelayedScripts,
  pageErrors,
  planAddress,
  waitForHydration,
  waitForSave,
} from '../testing/journey';
import { createAxeBuilder, saveScreenshot, screenshotVariants } from '../testing/looks';

/** A fake cluster whose backups are in a real restic repository. */
let running: RunningConsole;
let fake: FakeCluster;
let page: Page;
let errors: string[];
let key: string;
let tab: string;
let own: string;
let foreign: string;

test.describe.configure({ mode: 'serial' });
test.beforeAll(async ({ browser }) => {
  fake = await fakeCluster();
  const started = await startConsoleWithDatabase();
  ({ running } = started);
  const { url, dataDir } = running;
  process.env.SLIPWAY_DATA = dataDir;
  await provideRestic();
  page = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
  errors = pageErrors(page);
  await createOwner(page, running.ownerLink);
  const { planId, install } = await storeFakePlan({ ...started, dataDir }, fake, 'prod');
  await install();
  const target = { kind: 'folder' as const, path: path.join(dataDir, 'target') };
  const request = { data: { target }, headers: { origin: url }, timeout: 0 };
  await expect(await page.request.put(`${url}/api/v1/plans/${planId}/backups/target`, request)).toBeOK();
  tab = `${url}/plans/${planId}/cluster/backups`;
  await page.goto(tab);
  key = await downloadKey(page);
  speedUpKeys(target.path, key);
  const repository = new Repository({ program: await realRestic(), target, key, secret: null, patient: true });
  ({ id: own } = await saveSmallBackup(
    repository,
    {
      planId,
      volumes: [{ namespace: 'shop', claim: 'uploads', use: 'live' }],
      missing: [{ what: 'volume', name: 'shop/db', why: 'unreachable', detail: 'node-2' }],
    },
    { ...smallSnapshots, ...planFileOf(fake.plan), 'volume_shop_uploads.tar': Buffer.alloc(1024) },
  ));
  ({ id: foreign } = await saveSmallBackup(repository, { planId: randomUUID(), planName: 'copy' }, {}));
});
test.afterAll(async () => {
  await running?.stop(page);
  await fake?.close();
});
test.afterEach(() => expect(errors).toEqual([]));

const axe = async () =>
  expect(
    (await createAxeBuilder(page).analyze()).violations.map(({ id, nodes }) => `${id} ${nodes[0]?.target}`),
  ).toEqual([]);
const row = (id: string) => page.locator(`[data-backup="${id}"]`);

test('lists backup details and offers to restore a retrieved snapshot', async () => {
  await page.getByRole('button', { name: 'Refresh from target' }).click();
  await expect(row(own)).toContainText(/This cluster.*Backup target.*Partial/);
  await expect(row(foreign)).toContainText(/Earlier or other cluster.*copy/);
  await expect(page.locator(`[data-part-of="${own}"]`)).toContainText(/shop\/db.*node-2/);
  const part = await showContents(page, own);
  await expect(part('[data-volume="shop/uploads"]')).toContainText('Copied while running');
  const etcd = part('[data-kind="etcd"]');
  await etcd.getByRole('button', { name: /^Retrieve/ }).click();
  await expect(etcd).toContainText('Slipway server');
  await axe();
  await screenshotVariants(page, 'cluster-backups', () => row(own).locator('[aria-expanded]').click());
  await showContents(page, own);
  await etcd.getByRole('link', { name: /^Restore…/ }).click();
  await expect(page.getByText(/Everything that was created, changed or deleted in the cluster since/)).toBeVisible();
});

test('a pasted bucket URL fills in the form', async () => {
  await page.goto(`${running.url}/recovery`);
  await waitForHydration(page);
  const input = (label: string) => page.getByLabel(label, { exact: true });
  await input('Endpoint').fill('https://backups-1250000000.cos.ap-guangzhou.myqcloud.com');
  await input('Endpoint').press('Tab');
  await expect(input('Endpoint')).toHaveValue('https://cos.ap-guangzhou.myqcloud.com');
  await expect(input('Bucket')).toHaveValue('backups-1250000000');
  await expect(input('Region')).toHaveValue('ap-guangzhou');
  await expect(page.getByLabel('Path-style URLs')).not.toBeChecked();
});

test('a bucket URL pasted before hydration is parsed on submit', async () => {
  const loadScripts = await openWithDelayedScripts(page, `${running.url}/recovery`);
  await page.getByLabel('Endpoint', { exact: true }).fill('s3:http://127.0.0.1:9/backups');
  loadScripts();
  await waitForHydration(page);
  await page.getByRole('button', { name: 'Create plan from backup' }).click();
  await expect(page.getByLabel('Bucket', { exact: true })).toHaveValue('backups');
});

test('a restore rehearsal enforces its cluster, host and backup deletion restrictions', async () => {
  await page.goto(`${running.url}/recovery`);
  await waitForHydration(page);
  await page.getByRole('radio', { name: 'Rehearsal' }).click();
  await page.getByRole('button', { name: /^Use target/ }).click();
  await page.getByLabel('Recovery key').fill(key);
  const create = page.getByRole('button', { name: 'Create rehearsal plan' });
  await create.click();
  await expect(page.getByText('This target has backups of several clusters')).toBeVisible();
  await axe();
  await saveScreenshot(page, 'recovery-rehearsal-en-light-1440');
  await page.getByRole('combobox', { name: 'Cluster to restore' }).click();
  await page.getByRole('option', { name: /^prod / }).click();
  await create.click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);
  await expect(field(page, 'hosts.0.address')).toHaveValue('');
  await field(page, 'hosts.0.address').fill(fake.plan.hosts[0]?.address ?? '');
  await waitForSave(page);
  await page.goto(`${planAddress(page)}/operations/restore-platform`);
  await expect(page.getByText(/belongs to the production cluster/).first()).toBeVisible();
  await page.goto(`${planAddress(page)}/cluster/backups`);
  await expect(row(own)).toBeVisible();
  await expect(page.getByRole('button', { name: /^Delete/ })).toHaveCount(0);
});

test('an owner deletes a backup after confirming', async () => {
  await page.goto(tab);
  await deleteBackup(page, foreign);
  await page.reload();
  await expect(page.locator('[data-backup]')).toHaveCount(1);
});
