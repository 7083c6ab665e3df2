import { expect, type Page } from '@playwright/test';
import { testCertificate } from '../../lib/store/testing/certificates';
import { newEmptyPlan, openStep, waitForSave } from '../testing/journey';
import { createAxeBuilder } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests creating, validating, selecting and replacing credentials for an external etcd and an existing cluster. */
test.describe.configure({ mode: 'serial' });

const day = 86_400_000;
const inDays = (days: number) => new Date(Date.now() + days * day + 3_600_000);
const ca = testCertificate({ commonName: 'etcd-ca', ca: true });
const client = testCertificate({ commonName: 'rainbond', issuer: ca, use: 'client', notAfter: inDays(12) });
const renewed = testCertificate({ commonName: 'rainbond', issuer: ca, use: 'client', notAfter: inDays(365) });
const base64 = (text: string) => Buffer.from(text).toString('base64');
const kubeconfig = `apiVersion: v1
kind: Config
current-context: admin@prod
clusters:
- name: prod
  cluster:
    server: https://10.0.0.100:6443
    certificate-authority-data: ${base64(ca.pem)}
contexts:
- name: admin@prod
  context: {cluster: prod, user: admin}
users:
- name: admin
  user:
    client-certificate-data: ${base64(renewed.pem)}
    client-key-data: ${base64(renewed.privateKey)}
`;
const byPath = kubeconfig.replace(/client-key-data: .*/, 'client-key: /root/admin.key');

let running: SharedConsole;
let page: Page;
let errors: string[];
let planAddress = '';
/** All text and JSON response bodies that the browser received. */
let received = '';

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
  page.on('response', async (response) => {
    if (/text|json/.test(response.headers()['content-type'] ?? '')) received += await response.text().catch(() => '');
  });
  await newEmptyPlan(page, 'outside');
  planAddress = page.url().split('?')[0] ?? '';
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const dialog = () => page.getByRole('dialog');
const choose = async (select: string, option: string) => {
  await page.getByLabel(select, { exact: true }).click();
  await page.getByRole('option', { name: option }).click();
};
/** Locates a field's accessible description. */
async function saidAt(label: string) {
  const ids = (await dialog().getByLabel(label, { exact: true }).getAttribute('aria-describedby')) ?? '';
  return page.locator(`[id="${ids.split(' ')[0]}"]`);
}
const save = () => dialog().getByRole('button', { name: 'Save credential' }).click();
async function violations(): Promise<string[]> {
  const { violations: found } = await createAxeBuilder(page).analyze();
  return found.flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => `${id}: ${html} ${failureSummary}`));
}

test('rejects a kubeconfig that references a file, with the line number and a remedy', async () => {
  await openStep(page, 'Kubernetes');
  await page.getByRole('radio', { name: 'Existing cluster' }).click();
  await expect(page.getByText('The existing cluster has no kubeconfig').first()).toBeVisible();
  await choose('Cluster kubeconfig', 'New kubeconfig');
  await expect(dialog()).toHaveAccessibleName('New kubeconfig');
  await dialog().getByLabel('Name', { exact: true }).fill('prod-admin');
  const field = dialog().getByLabel('kubeconfig', { exact: true });
  await field.fill(byPath);
  await save();
  const said = await saidAt('kubeconfig');
  await expect(said).toContainText('Line 16: client-key refers to the file /root/admin.key');
  await expect(said).toContainText('kubectl config view --raw --flatten');
  await expect(field).toBeFocused();
  await field.fill('clusters: [');
  await save();
  await expect(await saidAt('kubeconfig')).toContainText(/Line \d+, column \d+: invalid YAML/);
  expect(await violations()).toEqual([]);
});

test('accepts a self-contained kubeconfig file and shows its server and expiry date', async () => {
  const chooser = page.waitForEvent('filechooser');
  await dialog().getByRole('button', { name: 'Choose a file: kubeconfig' }).press('Enter');
  await (await chooser).setFiles({ name: 'admin.conf', mimeType: 'text/yaml', buffer: Buffer.from(kubeconfig) });
  await expect(dialog().getByText('admin.conf')).toBeVisible();
  await save();
  await expect(dialog()).toBeHidden();
  await expect(page.getByText('https://10.0.0.100:6443, admin')).toBeVisible();
  await expect(page.getByText(/^expires \w+ \d+, \d{4}$/)).toBeVisible();
  await expect(page.getByText('The existing cluster has no kubeconfig')).toHaveCount(0);
  await waitForSave(page);
});

test('rejects a mismatched key and a wrong CA at their fields', async () => {
  await openStep(page, 'etcd');
  await page.getByRole('radio', { name: 'External' }).click();
  await page.locator('[data-path="etcd.endpoints"]').fill('https://10.0.0.21:2379');
  // Only credentials of the matching type are offered, so the kubeconfig isn't listed.
  await page.getByLabel('Client certificate', { exact: true }).click();
  await expect(page.getByRole('option')).toHaveText(['New client certificate']);
  await page.getByRole('option', { name: 'New client certificate' }).click();
  await dialog().getByLabel('Name', { exact: true }).fill('etcd-client');
  await dialog().getByLabel('Certificate', { exact: true }).fill(client.pem);
  await dialog().getByLabel('Certificate key', { exact: true }).fill(renewed.privateKey);
  await dialog().getByLabel('CA', { exact: true }).fill(renewed.pem);
  await save();
  await expect(await saidAt('Certificate key')).toContainText('doesn’t match the certificate for CN=rainbond');
  await dialog().getByLabel('Certificate key', { exact: true }).fill(client.privateKey);
  await save();
  await expect(await saidAt('CA')).toContainText('issuer CN=etcd-ca');
  expect(await violations()).toEqual([]);
});

test('accepts a certificate that expires soon, with a warning', async () => {
  await dialog().getByLabel('CA', { exact: true }).fill(ca.pem);
  await save();
  await expect(dialog()).toBeHidden();
  await expect(page.getByText('CN=rainbond', { exact: true })).toBeVisible();
  await expect(page.getByText(/^expires .*, 12 days left$/)).toBeVisible();
  await expect(page.getByText('The credential for the external etcd expires soon').first()).toBeVisible();
  await waitForSave(page);
});

test('the settings show each credential’s details and plans, and can replace its secret', async () => {
  await page.goto(`${running.url}/settings`);
  const row = (name: string) => page.getByRole('row').filter({ hasText: name });
  await expect(row('prod-admin')).toContainText('https://10.0.0.100:6443, admin');
  await expect(row('etcd-client')).toContainText('12 days left');
  await row('etcd-client').getByRole('button', { name: 'Delete etcd-client' }).click();
  await expect(dialog()).toContainText('outside');
  await dialog().getByRole('button', { name: 'Cancel' }).click();
  await row('etcd-client').getByRole('button', { name: 'Replace secret' }).click();
  await expect(dialog().getByLabel('Password', { exact: true })).toHaveCount(0);
  await dialog().getByLabel('Certificate', { exact: true }).fill(renewed.pem);
  await dialog().getByLabel('Certificate key', { exact: true }).fill(renewed.privateKey);
  await save();
  await expect(dialog()).toBeHidden();
  await expect(row('etcd-client')).not.toContainText('days left');
  await page.getByRole('button', { name: 'New credential' }).click();
  await dialog().getByRole('combobox').click();
  await expect(page.getByRole('option')).toHaveText([
    'Password',
    'Private key',
    'Client certificate',
    'Server certificate',
    'kubeconfig',
  ]);
  await page.getByRole('option', { name: 'Client certificate' }).click();
  await expect(dialog().getByLabel('CA', { exact: true })).toBeVisible();
  await expect(dialog().getByLabel('sudo password')).toHaveCount(0);
  expect(await violations()).toEqual([]);
});

test('no axe violations in the dialogs or settings in Chinese and dark mode', async () => {
  await page.context().addCookies([{ name: 'slipway-language', value: 'zh', url: running.url }]);
  await page.emulateMedia({ colorScheme: 'dark' });
  for (const [section, label, option] of [
    ['kubernetes', '集群的 kubeconfig', '新建 kubeconfig'],
    ['etcd', '客户端证书', '新建客户端证书'],
  ] as const) {
    await page.goto(`${planAddress}?section=${section}`);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await choose(label, option);
    await dialog().getByRole('button', { name: '保存凭据' }).click();
    await expect(
      dialog()
        .getByText(/^请填写/)
        .first(),
    ).toBeVisible();
    expect(await violations()).toEqual([]);
  }
  await page.goto(`${running.url}/settings`);
  await expect(page.getByRole('cell', { name: 'prod-admin', exact: true })).toBeVisible();
  expect(await violations()).toEqual([]);
});

test('private keys appear in neither responses nor server logs', async () => {
  expect(received).toContain('CN=rainbond');
  for (const { privateKey } of [client, renewed]) {
    const body = privateKey.split('\n')[1] ?? 'nothing';
    for (const text of [received, running.output()]) {
      expect(text).not.toContain(body);
      expect(text).not.toContain(base64(privateKey));
    }
  }
});
