import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { parse } from 'yaml';
import { newCredential, newEmptyPlan, openStep, pasteHosts, waitForSave } from '../testing/journey';
import { test } from '../testing/shared-console';

/** Tests the editor's input errors that involve the code editor or the server. Needs no hosts. */
test.describe.configure({ mode: 'serial' });

let page: Page;
let folder: string;
let errors: string[];

test.beforeAll(async ({ openConsole }) => {
  folder = await mkdtemp(join(tmpdir(), 'slipway-bundle-'));
  ({ page, errors } = await openConsole());
  await newEmptyPlan(page, 'bad-input');
  await pasteHosts(page, 'node-1 10.77.0.11\nnode-2 10.77.0.12\nnode-3 10.77.0.13');
  await waitForSave(page);
});
test.afterAll(async () => {
  await rm(folder, { recursive: true, force: true });
});

test.afterEach(() => {
  expect(errors).toEqual([]);
});

const field = (path: string) => page.locator(`[data-path="${path}"]`);
/** Locates a field's messages through aria-describedby, as a screen reader does. */
const saidAt = async (path: string) => {
  // Use the first ID: the rest refer to host check results.
  const id = (await field(path).getAttribute('aria-describedby'))?.split(' ')[0];
  return page.locator(`[id="${id}"]`);
};

test('reports invalid YAML in an override with its line number', async () => {
  await openStep(page, 'Kubernetes');
  await field('kubernetes.overrides.kubeadm').fill('apiVersion: kubeadm.k8s.io/v1beta4\nkind: [unclosed');
  await expect(page.getByText(/The kubeadm override is invalid at line \d+/).first()).toBeVisible();
  await expect(field('kubernetes.overrides.kubeadm').locator('.wrong')).toHaveText('kind: [unclosed');
  await field('kubernetes.overrides.kubeadm').fill('');
});

test('a long override is stored exactly, and can be replaced, indented and undone', async () => {
  const editor = field('kubernetes.overrides.containerd');
  const stored = async () => {
    const exported = await page.request.get(
      page.url().replace(/\/plans\/([^/?#]+).*/, '/api/plans/$1/export?format=yaml'),
    );
    return parse(await exported.text()).kubernetes.overrides?.containerd ?? '';
  };
  for (const level of ['info', 'warn']) {
    const text = `${'# comment\n\n'.repeat(150)}[debug]\n  level = "${level}"\n`;
    await editor.fill(text);
    await expect.poll(stored).toBe(text);
  }
  await editor.fill('');
  await expect.poll(stored).toBe('');
  await editor.press('Tab');
  await editor.pressSequentially('# a');
  await expect.poll(stored).toBe('  # a');
  await editor.press('Control+z');
  await expect(editor).not.toContainText('# a');
  await editor.press('Escape');
  await editor.press('Tab');
  await expect(editor).not.toBeFocused();
  await editor.fill('');
  await expect.poll(stored).toBe('');
});

test('reports a missing bundle file, and a checksum mismatch with both checksums', async () => {
  await openStep(page, 'Artifacts');
  await page.getByRole('radio', { name: /^Offline bundle/ }).check();
  const said = await saidAt('artifacts.folder');
  await field('artifacts.folder').fill('/nowhere/to/be/found');
  await expect(said).toContainText('/nowhere/to/be/found doesn’t exist on the Slipway server');
  const content = 'not runc';
  await mkdir(join(folder, 'images'));
  await writeFile(join(folder, 'runc.amd64'), content);
  await writeFile(
    join(folder, 'sha256sums.txt'),
    `${'0'.repeat(64)}  runc.amd64\n${'1'.repeat(64)}  images/etcd.tar\n`,
  );
  await field('artifacts.folder').fill(folder);
  await expect(said).toContainText('images/etcd.tar is missing from the bundle', { timeout: 30_000 });
  await expect(said).toContainText('runc.amd64 has the wrong checksum');
  const found = createHash('sha256').update(content).digest('hex');
  await expect(said).toContainText(`Its SHA-256 is ${found}, expected ${'0'.repeat(64)}`);
  await expect(said).not.toContainText('/nowhere');
});

test('reports a refused SSH connection', async () => {
  await openStep(page, 'Hosts and roles');
  await newCredential(page, { name: 'a-password', password: 'whatever' });
  for (const index of [0, 1, 2]) await field(`hosts.${index}.address`).fill('127.0.0.1');
  await page.getByLabel('Port', { exact: true }).first().fill('1');
  await page.getByRole('button', { name: /^Check 3 hosts$/ }).click();
  await expect(page.getByText(/refuses connections to port 1/).first()).toBeVisible({ timeout: 30_000 });
});

test('disables Install while the plan has blocking findings', async () => {
  await waitForSave(page);
  await page.goto(`${page.url().split('?')[0]}/review`);
  // While React replaces the skeleton, a hidden copy of the page exists outside <main>.
  await expect(page.getByRole('main').getByText(/blocking findings must be fixed first/)).toBeVisible();
  await expect(page.getByRole('button', { name: /^Install on 3 hosts$/ })).toBeDisabled();
});
