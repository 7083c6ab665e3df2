import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { checkBackupFile } from '../../lib/store/backup/read-file';
import { type RunningConsole, startConsole } from '../testing/console';
import { createOwner, newEmptyPlan, owner, pageErrors, reload, signIn, waitForHydration } from '../testing/journey';
import { createAxeBuilder, screenshotVariants } from '../testing/looks';

/** Tests Slipway's own backups: manual, scheduled, failed, and restored on the same or a new instance. */
test.describe.configure({ mode: 'serial' });

let running: RunningConsole;
let page: Page;
let errors: string[];
test.beforeAll(async ({ browser }) => {
  running = await startConsole();
  page = await (await browser.newContext({ reducedMotion: 'reduce', acceptDownloads: true })).newPage();
  errors = pageErrors(page);
  await createOwner(page, running.ownerLink);
});
test.afterAll(() => running.stop(page));
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const rows = () => page.getByRole('row').filter({ hasText: /manual|scheduled/ });

test('creates and downloads a backup without the master key', async () => {
  await page.goto(`${running.url}/settings`);
  await page.getByRole('link', { name: 'Backups' }).click();
  await expect(page.getByText('No backup yet')).toBeVisible();
  await page.getByLabel('Include the master key').first().uncheck();
  await expect(page.getByText('A restore also needs the master key')).toBeVisible();
  const arriving = page.waitForEvent('download', { timeout: 60_000 });
  await page.getByRole('button', { name: 'Back up now' }).click();
  const download = await arriving;
  expect(download.suggestedFilename()).toMatch(/^by-hand-.*\.slipway$/);
  expect(await checkBackupFile(await download.path())).toMatchObject({ slipway: 'backup', masterKey: null });
  await expect(rows()).toHaveCount(1);
  await expect(rows()).toContainText('not included');
});

test('saves the schedule, and explains why an unwritable folder is rejected', async () => {
  const folder = path.join(running.dataDir, 'nightly');
  await page.getByRole('radio', { name: 'Weekly' }).click();
  await page.getByRole('combobox', { name: 'Day: Sunday' }).click();
  await page.getByRole('option', { name: 'Monday' }).click();
  await page.getByLabel('Backups to keep').fill('4');
  await page.getByLabel('Folder').fill(folder);
  await page.getByRole('button', { name: 'Save schedule' }).click();
  await expect(page.getByRole('alert').filter({ hasText: `can’t write to ${folder}` })).toContainText('ENOENT');
  mkdirSync(folder);
  await page.getByRole('button', { name: 'Save schedule' }).click();
  await expect(page.getByText('Saved', { exact: true })).toBeVisible();
  await reload(page);
  await expect(page.getByRole('radio', { name: 'Weekly' })).toHaveAttribute('aria-checked', 'true');
  await expect(page.getByLabel('Folder')).toHaveValue(folder);
  await expect(page.getByLabel('Backups to keep')).toHaveValue('4');
  const { violations } = await createAxeBuilder(page).analyze();
  expect(violations.map(({ id, nodes }) => [id, nodes.map((node) => node.html)])).toEqual([]);
});

test('the plan list shows a backup failure until a backup succeeds', async () => {
  const backups = path.join(running.dataDir, 'backups');
  const [kept = ''] = readdirSync(backups);
  await page.getByRole('button', { name: `Delete ${kept}` }).click();
  await page.getByRole('button', { name: 'Delete backup' }).click();
  await expect(page.getByText('No backup yet')).toBeVisible();
  rmSync(backups, { recursive: true });
  // A file at this path prevents the folder from being created.
  writeFileSync(backups, '');
  await page.getByRole('button', { name: 'Back up now' }).click();
  await expect(page.getByText('The last backup failed')).toBeVisible({ timeout: 60_000 });
  await screenshotVariants(page, 'backups-failed', () => expect(page.getByRole('alert').first()).toBeVisible());

  await page.goto(`${running.url}/plans`);
  await newEmptyPlan(page, 'prod');
  await page.goto(`${running.url}/plans`);
  await expect(page.getByText('The last backup failed')).toBeVisible();
  rmSync(backups);
  await page.getByRole('link', { name: 'Open backups' }).click();
  const arriving = page.waitForEvent('download', { timeout: 60_000 });
  await page.getByRole('button', { name: 'Back up now' }).click();
  await arriving;
  await expect(page.getByText('The last backup failed')).toBeHidden();
  await screenshotVariants(page, 'backups', () =>
    expect(page.getByRole('link', { name: /by-hand-.*\.slipway/ })).toHaveCount(1),
  );
});

/** Confirms the open restore dialog and waits for the restore to finish. */
async function confirmRestore(on: Page): Promise<void> {
  const dialog = on.getByRole('dialog');
  const restore = dialog.getByRole('button', { name: 'Restore', exact: true });
  await expect(restore).toBeDisabled();
  await dialog.getByLabel('Type restore to confirm').fill('restore');
  // Refreshing the list behind the dialog must preserve the typed confirmation.
  const added = `scheduled-${Date.now()}.slipway`;
  writeFileSync(path.join(running.dataDir, 'backups', added), '');
  await on.evaluate(() => (globalThis as unknown as { next: { router: { refresh(): void } } }).next.router.refresh());
  await expect(on.getByText(added)).toBeAttached();
  rmSync(path.join(running.dataDir, 'backups', added));
  await restore.click();
  await on.waitForURL(/\/restore#/);
  await expect(on.getByRole('heading', { name: 'Backup restored' })).toBeVisible({ timeout: 60_000 });
}

const planNames = () => page.getByRole('link', { name: /^(prod|later)/ });

test('restores a stored backup and requires a new sign-in', async () => {
  await page.goto(`${running.url}/plans`);
  await expect(planNames()).toHaveCount(1);
  await page.getByRole('button', { name: 'New plan' }).first().click();
  await page.getByRole('dialog').getByLabel('Cluster name').fill('later');
  await page.getByRole('dialog').getByRole('button', { name: 'Create plan' }).click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);
  await page.goto(`${running.url}/settings/backups`);
  await page.getByRole('button', { name: /^Restore the backup by-hand-/ }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('row', { name: /^Plans/ })).toHaveText('Plans12');
  await screenshotVariants(page, 'restore-dialog', async () => {
    await page
      .getByRole('button', { name: /by-hand-/ })
      .first()
      .click();
    await expect(dialog.getByRole('table')).toBeVisible();
  });
  await page.getByRole('button', { name: /^Restore the backup by-hand-/ }).click();
  await confirmRestore(page);
  await screenshotVariants(page, 'restored', () => expect(page.getByText('before-restore-')).toBeVisible());
  await page.getByRole('button', { name: 'Sign in' }).click();
  await expect(page.getByText('Slipway was restored from a backup')).toBeVisible();
  await signIn(page, running.url);
  await expect(planNames()).toHaveCount(1);
  // Background jobs must still work after the restore.
  await page.goto(`${running.url}/settings/backups`);
  await expect(page.getByText('Restored from the backup taken on')).toBeVisible();
  await page.getByLabel('Include the master key').first().uncheck();
  const arriving = page.waitForEvent('download', { timeout: 60_000 });
  await page.getByRole('button', { name: 'Back up now' }).click();
  await (await arriving).saveAs(path.join(running.dataDir, 'mine.slipway'));
});

test('rejects invalid and truncated uploads, and restores a valid backup', async () => {
  const whole = readFileSync(path.join(running.dataDir, 'mine.slipway'));
  const send = (name: string, buffer: Buffer) =>
    page.getByLabel('Choose a backup file').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  await send('plan.yaml', Buffer.from('schemaVersion: 3\n'));
  await expect(page.getByRole('alert').filter({ hasText: 'This file isn’t a Slipway backup' })).toBeVisible();
  await send('half.slipway', whole.subarray(0, whole.length - 100));
  await expect(page.getByRole('alert').filter({ hasText: 'is truncated' })).toBeVisible();
  // The browser logs the rejected uploads as errors.
  errors.splice(0);
  await send('mine.slipway', whole);
  await expect(page.getByRole('dialog').getByRole('table')).toBeVisible({ timeout: 30_000 });
  await confirmRestore(page);
  await signIn(page, running.url);
  await expect(planNames()).toHaveCount(1);
});

test('a new instance restores a backup with the original master key', async ({ browser }) => {
  const file = path.join(running.dataDir, 'mine.slipway');
  const next = await startConsole();
  try {
    const fresh = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
    await fresh.goto(next.ownerLink);
    await fresh.getByRole('button', { name: 'Restore a backup instead' }).click();
    await fresh.getByLabel('Choose a backup file').setInputFiles(file);
    const dialog = fresh.getByRole('dialog');
    const restore = dialog.getByRole('button', { name: 'Restore', exact: true });
    const key = dialog.getByLabel(/^Master key/);
    await expect(key).toBeVisible({ timeout: 30_000 });
    await expect(restore).toBeDisabled();
    await key.fill(readFileSync(path.join(next.dataDir, 'master.key'), 'utf8'));
    await restore.click();
    await expect(dialog.getByRole('alert').filter({ hasText: 'You entered master key' })).toBeVisible();
    await key.fill(readFileSync(path.join(running.dataDir, 'master.key'), 'utf8'));
    await restore.click();
    await expect(fresh.getByRole('heading', { name: 'Backup restored' })).toBeVisible({ timeout: 60_000 });
    await fresh.getByRole('button', { name: 'Sign in' }).click();
    await signIn(fresh, next.url, owner);
    await expect(fresh.getByRole('link', { name: /^prod/ })).toHaveCount(1);
    const notice = fresh.getByRole('region', { name: /is passive|待命状态/ });
    await screenshotVariants(fresh, 'passive', () => expect(notice).toBeVisible());
    for (const address of ['/runs', '/settings', '/manual']) {
      await fresh.goto(next.url + address);
      await expect(notice).toBeVisible();
    }
    await waitForHydration(fresh);
    await notice.getByRole('button', { name: 'Resume Slipway' }).click();
    await expect(notice).toBeHidden();
  } finally {
    await next.stop();
  }
});
