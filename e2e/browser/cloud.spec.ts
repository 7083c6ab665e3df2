import { readFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { field, goToEditor, openStep, waitForSave } from '../testing/journey';
import { createAxeBuilder, saveScreenshot, screenshotVariants } from '../testing/looks';
import { test } from '../testing/shared-console';

test('a cloud plan from the template has no virtual IP and exports its required ports', async ({ openConsole }) => {
  const { page } = await openConsole();
  await page.getByRole('button', { name: 'Use: Highly available Rainbond on three hosts' }).click();
  const dialog = page.getByRole('dialog', { name: 'New plan' });
  await expect(dialog.getByRole('radio', { name: /^Own network/ })).toBeChecked();
  await dialog.getByLabel('Cluster name').fill('cloud');
  for (const number of [1, 2, 3]) await dialog.getByLabel(`Host ${number}`).fill(`10.0.0.1${number}`);
  await dialog.getByRole('radio', { name: /^Cloud VPC/ }).check();
  await expect(dialog.getByLabel('Free address for the Kubernetes API')).toHaveCount(0);
  await dialog.getByLabel('Load balancer for applications').fill('10.0.0.200');
  await saveScreenshot(page, 'new-plan-cloud-en-light');
  await dialog.getByRole('button', { name: 'Create plan' }).click();
  await goToEditor(page);

  await openStep(page, 'Entry');
  await expect(page.getByRole('radio', { name: /^Balancer on each node/ })).toBeChecked();
  await expect(field(page, 'entry.application.address')).toHaveValue('10.0.0.200');
  await expect(page.getByRole('radio', { name: /^Keep them on/ })).toBeChecked();
  await page.getByRole('radio', { name: /^Keep the current mode/ }).check();
  await waitForSave(page);
  await saveScreenshot(page, 'editor-host-security-en-light');
  expect((await createAxeBuilder(page).analyze()).violations).toEqual([]);

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: /table of ports/ }).click(),
  ]);
  const table = await readFile(await download.path(), 'utf8');
  expect(table).toMatch(/^"10\.0\.0\.200","node-1 10\.0\.0\.11;[^"]*","TCP","443"/m);
  expect(table).not.toContain('VRRP');

  await screenshotVariants(page, 'editor-cloud', () => expect(field(page, 'entry.application.address')).toBeVisible());
  await expect(page.getByRole('radio', { name: /^Keep the current mode/ })).toBeChecked();
});
