import { readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type APIRequestContext, expect, type Page, request } from '@playwright/test';
import { testHost } from '../../lib/hosts/testing';
import { testKeyPair } from '../../lib/store/testing/keys';
import { reload } from '../testing/journey';
import { createAxeBuilder, saveScreenshot, screenshotVariants } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';
import { shellSession } from '../testing/shell-session';

/** Tests creating, using and revoking an access token. */
test.describe.configure({ mode: 'serial' });

let running: SharedConsole;
let page: Page;
let errors: string[];
let token = '';
let script: APIRequestContext;

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
});
test.afterAll(async () => {
  await script?.dispose();
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

test('creates a token with restricted permissions and shows it only once', async () => {
  await page.getByRole('button', { name: /^Account of/ }).click();
  await page.getByRole('menuitem', { name: 'Access tokens' }).click();
  await expect(page.getByText('No active access tokens.')).toBeVisible();
  await page.getByRole('button', { name: 'New token' }).click();
  const dialog = page.getByRole('dialog', { name: 'New access token' });
  await dialog.getByLabel('Name').fill('nightly installs');
  await dialog.getByText('Permissions: 8 of 8').click();
  await dialog.getByLabel('Download kubeconfigs').uncheck();
  await expect(dialog.getByText('Permissions: 7 of 8')).toBeVisible();
  await dialog.getByLabel('Valid until').fill('2020-01-01');
  await dialog.getByRole('button', { name: 'Create the token' }).click();
  await expect(dialog.getByText('The expiry date is in the past')).toBeVisible();
  await saveScreenshot(page, 'tokens-error-en-light');
  await dialog.getByLabel('Valid until').fill(new Date(Date.now() + 30 * 24 * 3600_000).toISOString().slice(0, 10));
  await dialog.getByRole('button', { name: 'Create the token' }).click();
  const shown = page.getByRole('dialog', { name: 'Token nightly installs' });
  token = (await shown.locator('code').first().textContent()) ?? '';
  expect(token).toMatch(/^slipway_\w{64}$/);
  await shown.getByRole('button', { name: 'Done' }).click();
  await reload(page);
  await expect(page.getByRole('row', { name: /nightly installs/ })).toContainText('never');
  expect(await page.content()).not.toContain(token);
});

test('a token works without cookies or Origin, also on unversioned routes, and is audited', async () => {
  script = await request.newContext({ baseURL: running.url, extraHTTPHeaders: { authorization: `Bearer ${token}` } });
  const made = await script.post('/api/v1/plans', { data: { name: 'by-script', template: 'three-hosts' } });
  expect(made.status()).toBe(200);
  const { planId } = await made.json();
  expect(await (await script.get(`/api/plans/${planId}/export?format=yaml`)).text()).toContain('name: by-script');
  expect((await script.get('/api/runs/1/kubeconfig')).status()).toBe(403);
  const reference = await (await script.get('/api/openapi.json')).json();
  expect(reference.servers).toEqual([{ url: running.url }]);
  await page.goto(`${running.url}/plans`);
  await expect(page.getByText('by-script').first()).toBeVisible();
  await page.goto(`${running.url}/settings/audit-log`);
  await expect(page.getByRole('row', { name: /Created a plan/ })).toContainText('nightly installs');
});

test('the manual’s API example works as written, up to the install', async () => {
  test.setTimeout(300_000);
  const [settings = '', store = '', check = '', preflight = '', review = ''] = [
    ...readFileSync('docs/en/admin/api.md', 'utf8').matchAll(/```bash\n([^`]+)```/g),
  ].map(([, text = '']) => text);
  const keys = testKeyPair();
  const folder = await mkdtemp(path.join(tmpdir(), 'slipway-example-'));
  await writeFile(path.join(folder, 'key'), keys.private);
  const host = await testHost({ publicKey: keys.public });
  const shell = shellSession({});
  try {
    await shell.run(settings);
    await shell.run(
      `SLIPWAY=${running.url} TOKEN=${token} KEY=${folder}/key HOSTS='["127.0.0.1","127.0.0.1","127.0.0.1"]'`,
    );
    // The only deviation from the example: the test host uses a different SSH port.
    await shell.run(`jq() { command jq "$@" | sed -E 's/"port": ?22\\b/"port": ${host.port}/'; }`);
    expect(await shell.run(store)).toContain('"revision":2');
    const checked = await shell.run(check);
    expect(checked).toMatch(/^127\.0\.0\.1 has the key SHA256:/m);
    expect(checked.match(/"state":"ready"/g)).toHaveLength(3);
    // Stop the host, so that preflight doesn't probe addresses outside the test.
    await host.close();
    expect(await shell.run(preflight)).toContain('"reportId"');
    const blocks = await shell.run(review);
    expect(blocks).toMatch(/127\.0\.0\.1/);
    expect(blocks).not.toMatch(/jq: error|"error"/);
  } finally {
    shell.close();
    await rm(folder, { recursive: true });
  }
});

test('the tokens page has no axe violations in either language or colour scheme', async () => {
  await page.goto(`${running.url}/settings/tokens`);
  await screenshotVariants(page, 'tokens', () => expect(page.getByText('nightly installs')).toBeVisible());
  await page.emulateMedia({ colorScheme: 'dark' });
  expect((await createAxeBuilder(page).analyze()).violations).toEqual([]);
});

test('rejects a revoked token and suggests creating a new one', async () => {
  await page.getByRole('button', { name: 'Revoke nightly installs' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke nightly installs' }).click();
  await expect(page.getByText('No active access tokens.')).toBeVisible();
  const refused = await script.get('/api/v1/plans');
  expect(refused.status()).toBe(401);
  expect(await refused.json()).toMatchObject({
    error: 'token-invalid',
    message: expect.stringContaining('Create a new one'),
  });
});
