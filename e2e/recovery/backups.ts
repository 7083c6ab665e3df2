import { readFile } from 'node:fs/promises';
import { type Browser, expect, type Locator, type Page } from '@playwright/test';
import type { TargetServer } from '../../lib/recovery/testing/servers';
import { field, newCredential, planAddress } from '../testing/journey';
import { lab } from '../testing/lab';
import { startWithTypedName } from '../testing/operations';
import { waitForRainbondInstall } from '../testing/rainbond';
import { expectRunSuccess } from '../testing/run-log';
import { acceptHosts, applyLabInstallSetup, newSlipway, type Platform, planName } from './platform';

/** UI helpers for platform backups. They locate elements by role and label. */

export type S3Login = Pick<TargetServer, 'port' | 'user' | 'password'>;

export const openBackups = (page: Page) => page.goto(`${planAddress(page)}/cluster/backups`);

async function fillS3(page: Page, form: Locator, server: S3Login): Promise<void> {
  const values = { Endpoint: `s3:http://127.0.0.1:${server.port}/backups`, 'Access key': server.user };
  for (const [label, value] of Object.entries(values)) await form.getByLabel(label, { exact: true }).fill(value);
  await newCredential(page, { name: 's3', password: server.password }, form.getByLabel('Secret key'));
}

export async function downloadKey(page: Page): Promise<string> {
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download recovery key' }).click();
  const file = await readFile(await (await downloading).path(), 'utf8');
  return /^([A-Z0-9]{4}-){7}[A-Z0-9]{4}$/m.exec(file)?.[0] ?? '';
}

/** Returns the recovery key. */
export async function setTarget(page: Page, server: S3Login): Promise<string> {
  await openBackups(page);
  const card = page.getByRole('region', { name: 'Platform backup' });
  await card.getByRole('button', { name: 'Set target' }).click();
  await fillS3(page, card, server);
  await card.getByRole('button', { name: 'Test and save' }).click();
  await expect(card.getByText(`s3:http://127.0.0.1:${server.port}/backups`)).toBeVisible({ timeout: 180_000 });
  return downloadKey(page);
}

export async function startBackup(page: Page): Promise<void> {
  await openBackups(page);
  await page.getByRole('link', { name: 'Back up now…' }).first().click();
  await page.getByRole('button', { name: 'Back up now' }).click({ timeout: 120_000 });
  await page.waitForURL(/\/runs\/\d+/, { timeout: 120_000 });
}

export async function waitForBackup(page: Page, result: 'complete' | 'partial' = 'complete'): Promise<void> {
  const heading = page.getByRole('heading', { name: /The backup is (complete|partial)/ });
  await expectRunSuccess(page, heading);
  expect(await heading.textContent(), String(await page.getByRole('main').allInnerTexts())).toContain(result);
}

export async function backUp(page: Page): Promise<void> {
  await startBackup(page);
  await waitForBackup(page);
}

export const platformBackups = (page: Page): Locator => page.locator('[data-backup][data-kind="platform"]');

/** Opens the Backups tab, and returns the ID of the newest backup at the target. */
export async function newestBackup(page: Page): Promise<string> {
  await openBackups(page);
  return (await platformBackups(page).first().getAttribute('data-backup')) ?? '';
}

/** Opens the Backups tab. Returns a function that finds a row of the backup's contents by its attributes. */
export async function showContents(page: Page, id: string): Promise<(attributes: string) => Locator> {
  await openBackups(page);
  await page
    .locator(`[data-backup="${id}"]`)
    .getByRole('button', { name: /^Show contents/ })
    .click();
  return (attributes) => page.locator(`[data-part-of="${id}"]${attributes}`);
}

export async function deleteBackup(page: Page, id: string): Promise<void> {
  const row = page.locator(`[data-backup="${id}"]`);
  await row.getByRole('button', { name: /^Delete the backup from/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete backup' }).click();
  await expect(row).toHaveCount(0, { timeout: 10 * 60_000 });
}

/** Starts a new Slipway instance with only the backup target and recovery key, and opens the recovered plan. */
export async function slipwayFromBackup(
  browser: Browser,
  facts: Platform['facts'],
  serverOrFolder: S3Login | string,
  key: string,
): Promise<Platform> {
  const platform = await newSlipway(browser, facts);
  const { page } = platform;
  await page.getByRole('link', { name: 'Restore from a backup' }).click();
  const form = page.getByRole('region', { name: 'Backup target' });
  if (typeof serverOrFolder === 'string') {
    await form.getByRole('radio', { name: 'Folder' }).click();
    await form.getByLabel('Folder on the Slipway server').fill(serverOrFolder);
  } else await fillS3(page, form, serverOrFolder);
  await form.getByLabel('Recovery key').fill(key);
  await form.getByLabel('Source of restic').fill(facts.bundle);
  await form.getByRole('button', { name: 'Create plan from backup' }).click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/, { timeout: 180_000 });
  return platform;
}

/** Recreates all hosts. A single host gets a new address, whereas three hosts reuse their addresses. */
export async function replaceHosts(platform: Platform): Promise<void> {
  const { facts, page } = platform;
  await lab.run('down');
  if (facts.hosts.length > 1) platform.facts = await lab.fresh(3);
  else {
    await lab.run('up', 'node2');
    const now: Platform['facts'] = JSON.parse(await lab.run('plan'));
    platform.facts = { ...now, hosts: now.hosts.filter(({ name }) => name === 'node2') };
  }
  await page.goto(planAddress(page));
  for (const [index, { address }] of platform.facts.hosts.entries())
    await field(page, `hosts.${index}.address`).fill(address);
  await acceptHosts(platform);
}

/** Returns the restore's duration in seconds. @param meanwhile called once the Kubernetes API responds */
export async function restorePlatform(
  platform: Platform,
  meanwhile = async () => {},
  backup = '',
  name = planName,
): Promise<number> {
  const { page } = platform;
  // Pass `accept`, because the lab's disks may be smaller than the claims' requested sizes.
  await page.goto(
    `${planAddress(page)}/${backup ? `operations/restore-platform?backup=${backup}&accept=yes` : 'review'}`,
  );
  await startWithTypedName(page, 'Restore platform…', name, `Restore ${name}`);
  const pressed = Date.now();
  await applyLabInstallSetup(platform);
  await meanwhile();
  await waitForRainbondInstall(page, 30);
  return (Date.now() - pressed) / 1000;
}
