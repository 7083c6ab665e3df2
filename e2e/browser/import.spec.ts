import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { openStep } from '../testing/journey';
import { saveScreenshot } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests importing and exporting plans in other tools' formats. */
test.describe.configure({ mode: 'serial' });

const samples = 'lib/plan/import/samples';
let running: SharedConsole;
let page: Page;
let errors: string[];

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole({ viewport: { width: 1280, height: 800 } }));
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const dialog = () => page.getByRole('dialog');
const act = () => dialog().getByRole('button', { name: 'Import plan' });

test('previews a Rainbond ROI file: hosts, skipped fields and new credentials', async () => {
  await page
    .getByRole('group', { name: 'Import' })
    .getByRole('button', { name: /Rainbond ROI/ })
    .click();
  await expect(dialog()).toHaveAccessibleName('Import: Rainbond ROI');
  await expect(act()).toBeDisabled();
  await dialog().locator('input[type=file]').setInputFiles(join(samples, 'roi-three-nodes.yaml'));
  const understood = dialog().getByRole('region', { name: 'Import preview' });
  await expect(understood.getByRole('heading')).toHaveText('Rainbond ROI: 3 hosts');
  await expect(understood.getByRole('listitem').first()).toContainText('root@192.168.1.10');
  // The preview already shows that the three hosts tolerate no failure.
  await expect(understood).toContainText('Can’t tolerate a host failure');
  const left = dialog().getByRole('region', { name: 'Not imported' });
  await expect(left.getByRole('listitem')).toHaveCount(1);
  await expect(left).toContainText('hosts.0.bootstrap: true');
  const credentials = dialog().getByRole('region', { name: 'Credentials' });
  await expect(credentials).toContainText('roi-three-nodes: root@node1 +2');
  await expect(credentials).toContainText('Used in 3 places.');
  // The password appears only in the file contents field.
  await expect(dialog().getByText('one-for-all')).toHaveCount(1);
  await saveScreenshot(page, 'import-roi-en-light-1280');
  await dialog().getByLabel('Cluster name').fill('from-roi');
  await act().click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);
  await expect(page.locator('[data-path="hosts.0.name"]')).toHaveValue('node1');
  await expect(page.getByText('one-for-all')).toHaveCount(0);
  await expect(page.getByText(/has no credential/)).toHaveCount(0);
});

test('warns that the imported three-host plan isn’t highly available', async () => {
  await expect(page.getByText(/not highly available/).first()).toBeVisible();
});

test('lists the imported credential in the settings', async () => {
  await page.goto(`${running.url}/settings`);
  await expect(page.getByRole('cell', { name: 'roi-three-nodes: root@node1 +2', exact: true })).toBeVisible();
});

test('imports a file by drag and drop', async () => {
  await page.goto(`${running.url}/plans`);
  await page.getByRole('button', { name: 'Import' }).click();
  const text = await readFile(join(samples, 'kubespray.ini'), 'utf8');
  const transfer = await page.evaluateHandle((content) => {
    const data = new DataTransfer();
    data.items.add(new File([content], 'kubespray.ini'));
    return data;
  }, text);
  await dialog().getByLabel('File contents').dispatchEvent('drop', { dataTransfer: transfer });
  await expect(dialog().getByRole('heading', { name: 'Ansible inventory: 6 hosts' })).toBeVisible();
  await expect(dialog().getByLabel('Cluster name')).toHaveValue('kubespray');
  await saveScreenshot(page, 'import-ansible-en-light-1280');
});

test('a key referenced by path can be pasted, skipped or mapped to an existing credential', async () => {
  const choice = dialog().getByRole('combobox', { name: /What to do with kubespray: jump@198\.51\.100\.9/ });
  await expect(choice).toHaveText('Skip');
  await choice.click();
  await page.getByRole('option', { name: 'Paste the key' }).click();
  await dialog().getByLabel('Private key', { exact: true }).fill('ssh-ed25519 AAAA public');
  await act().click();
  await expect(dialog().getByRole('alert')).toContainText('This is a public key.');
  await choice.click();
  await page.getByRole('option', { name: 'Use roi-three-nodes: root@node1 +2' }).click();
  await act().click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);
  await openStep(page, 'Kubernetes');
  await expect(page.locator('[data-path="kubernetes.podCidr"]')).toHaveValue('10.233.64.0/18');
  await openStep(page, 'Rainbond');
  await expect(page.getByRole('radio', { name: /^Rainbond 6\.x/ })).toBeChecked();
});

test('exports a plan in each format, or explains why it can’t', async () => {
  await page.goto(`${running.url}/plans`);
  const menu = async (name: string) => {
    await page.getByRole('button', { name: 'Actions for kubespray' }).click();
    await page.getByRole('menuitem', { name }).click();
  };
  for (const [name, file, content] of [
    ['Export as YAML', 'kubespray.plan.yaml', 'schemaVersion: 4'],
    ['Export for Rainbond ROI', 'kubespray.cluster.yaml', '# Generated by Slipway from plan kubespray.'],
    ['Export as Ansible inventory', 'kubespray.hosts.ini', '[kube_control_plane]'],
    ['Export host facts', 'kubespray.facts.json', '{}'],
  ] as const) {
    const started = page.waitForEvent('download');
    await menu(name);
    const download = await started;
    expect(download.suggestedFilename()).toBe(file);
    expect(await readFile(await download.path(), 'utf8')).toContain(content);
  }
  await menu('Export kubeadm configuration');
  await expect(page.getByText('This plan can’t be compiled yet.')).toBeVisible();
  await saveScreenshot(page, 'export-refused-en-light-1280');
  await page.keyboard.press('Escape');
  // The browser logs the refused request itself.
  errors.splice(0, errors.length, ...errors.filter((error) => !error.includes('409')));
});

for (const [language, scheme, words] of [
  ['en', 'light', { open: 'Import', columns: 'Columns', sheet: 'Sheet' }],
  ['zh', 'dark', { open: '导入', columns: '表格列', sheet: '工作表' }],
] as const) {
  test(`a workbook is imported with a corrected column (${language})`, async () => {
    await page.context().addCookies([{ name: 'slipway-language', value: language, url: running.url }]);
    await page.emulateMedia({ colorScheme: scheme, reducedMotion: 'reduce' });
    await page.goto(`${running.url}/plans`);
    await page.getByRole('button', { name: words.open, exact: true }).click();
    const buffer = await readFile('lib/plan/import/kinds/merged.xlsx');
    await dialog()
      .locator('input[type=file]')
      .setInputFiles({ name: `book-${language}.xlsx`, mimeType: 'application/zip', buffer });
    const sheet = dialog().getByRole('combobox', { name: words.sheet, exact: true });
    await expect(sheet).toHaveValue('服务器');
    await sheet.selectOption('说明');
    await expect(dialog().locator('textarea').first()).toHaveValue('部署资源清单');
    await sheet.selectOption('服务器');
    const columns = dialog().getByRole('group', { name: words.columns });
    await expect(columns.getByRole('combobox', { name: /公网/ })).toHaveValue('address');
    await expect(columns).not.toContainText('012345');
    await saveScreenshot(page, `import-selectors-${language}-${scheme}-1280`);
    await columns.getByRole('combobox', { name: /内网/ }).selectOption('address');
    await expect(columns.getByRole('combobox', { name: /公网/ })).toHaveValue('ignore');
    await columns.getByRole('combobox', { name: /密码/ }).selectOption('ignore');
    await dialog().locator('button[type=submit]').click();
    await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);
    await expect(page.locator('[data-path="hosts.0.address"]')).toHaveValue('10.0.0.1');
  });
}
