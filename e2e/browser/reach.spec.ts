import { expect, type Page } from '@playwright/test';
import { newEmptyPlan, pasteHosts } from '../testing/journey';
import { saveScreenshot } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests jump hosts, SSH config import, network scans and known_hosts import. */
test.describe.configure({ mode: 'serial' });

let running: SharedConsole;
let page: Page;
let errors: string[];

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole({ viewport: { width: 1280, height: 800 } }));
  await newEmptyPlan(page, 'reach');
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const field = (path: string) => page.locator(`[data-path="${path}"]`);

test('adds, reorders and removes jump hosts using only the keyboard', async () => {
  await pasteHosts(page, 'node-1 198.51.100.11');
  await page.getByRole('button', { name: 'More about node-1' }).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Add a jump host' }).focus();
  await page.keyboard.press('Enter');
  await expect(field('hosts.0.ssh.via.0.address')).toBeFocused();
  await expect(page.getByText('Jump host 1 of node-1 has no address').first()).toBeVisible();
  await page.keyboard.type('outer.example.org');
  await page.getByRole('button', { name: 'Add another jump host' }).focus();
  await page.keyboard.press('Enter');
  await expect(field('hosts.0.ssh.via.1.address')).toBeFocused();
  await page.keyboard.type('198.51.100.9');
  await saveScreenshot(page, 'jump-hosts-en-light-1280');
  await page.getByRole('button', { name: 'Move jump host 2 up' }).focus();
  await page.keyboard.press('Enter');
  await expect(field('hosts.0.ssh.via.0.address')).toHaveValue('198.51.100.9');
  await expect(field('hosts.0.ssh.via.0.address')).toBeFocused();
  await page.getByRole('button', { name: 'Remove jump host 2' }).focus();
  await page.keyboard.press('Enter');
  await expect(field('hosts.0.ssh.via.1.address')).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Add another jump host' })).toBeFocused();
});

test('names the host that lacks a credential when a jump host is used', async () => {
  await page.getByRole('button', { name: /^Check (\d+ )?hosts?$/ }).click();
  await expect(page.getByText(/node-1.*no credential is selected/).first()).toBeVisible();
});

test('imports hosts from an SSH config, skips the jump host and lists missing credentials', async () => {
  await page.getByRole('button', { name: 'Add hosts' }).click();
  await page
    .getByLabel('Paste hosts')
    .fill(
      'Host jump\n  HostName 198.51.100.8\n  IdentityFile ~/.ssh/jump\nHost w1\n  HostName 10.9.0.1\n  ProxyJump jump\n',
    );
  const read = page.getByRole('region', { name: 'Detected hosts' });
  await expect(read).toContainText('SSH configuration: 1 host');
  await expect(read.getByRole('checkbox', { name: 'Add jump' })).not.toBeChecked();
  await expect(read).toContainText('1 credential is still needed');
  await saveScreenshot(page, 'ssh-config-en-light-1280');
  await read.getByRole('button', { name: 'Add 1 host' }).click();
  await expect(field('hosts.1.address')).toHaveValue('10.9.0.1');
  await page.getByRole('button', { name: 'More about w1' }).click();
  await expect(field('hosts.1.ssh.via.0.address')).toHaveValue('198.51.100.8');
});

test('reads a GB 18030 file and rejects an oversized file', async () => {
  await page.getByRole('button', { name: 'Add hosts' }).click();
  const chooser = page.locator('input[type=file]').first();
  // 主机一 in GB 18030.
  const gb18030 = Buffer.from([0xd6, 0xf7, 0xbb, 0xfa, 0xd2, 0xbb]);
  const csv = Buffer.concat([Buffer.from('name,address\nw2,10.9.0.2\n# '), gb18030, Buffer.from('\n')]);
  await chooser.setInputFiles({ name: 'hosts.csv', mimeType: 'text/csv', buffer: csv });
  await expect(page.getByLabel('Paste hosts')).toHaveValue(/w2,10\.9\.0\.2\n# 主机一/);
  await chooser.setInputFiles({ name: 'large.csv', mimeType: 'text/csv', buffer: Buffer.alloc(2 ** 20 + 1, 'a') });
  await expect(page.getByText('The file has 1,048,577 bytes, and the limit is 1,048,576.')).toBeVisible();
  await expect(page.getByLabel('Paste hosts')).toHaveValue(/w2,10\.9\.0\.2/);
  await page.getByLabel('Paste hosts').fill('');
  await page.getByRole('button', { name: 'Cancel', exact: true }).click();
});

test('a scan rejects an oversized range and can be stopped', async () => {
  await page.getByRole('button', { name: 'Scan a range' }).click();
  const dialog = page.getByRole('dialog', { name: 'Scan for SSH servers' });
  await dialog.getByLabel('Addresses', { exact: true }).fill('10.0.0.0/16');
  await page.keyboard.press('Enter');
  await expect(dialog.getByText('More than 1024 addresses.')).toBeVisible();
  // A real scan would send packets off this machine, and loopback ranges are refused. lib/hosts tests the scan itself.
  await page.evaluate(() => {
    const original = window.fetch;
    window.fetch = async (address, options) => {
      if (!String(address).endsWith('/scan-hosts')) return original(address, options);
      const start = (stream: ReadableStreamDefaultController) => {
        stream.enqueue(new TextEncoder().encode('{"kind":"progress","done":7,"total":510}\n'));
        options?.signal?.addEventListener('abort', () => stream.error(options.signal?.reason));
      };
      return new Response(new ReadableStream({ start }));
    };
  });
  await dialog.getByLabel('Addresses', { exact: true }).fill('198.18.0.0/23');
  await dialog.getByRole('button', { name: 'Scan', exact: true }).click();
  await expect(dialog.getByRole('status')).toContainText(/7 of 510 addresses/);
  await dialog.getByRole('button', { name: 'Stop' }).click();
  await expect(dialog.getByRole('status')).toContainText(/^Stopped after 7 of 510/);
  await saveScreenshot(page, 'scan-en-light-1280');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
});

test('previews a known_hosts file and accepts only keys for hosts in a plan', async () => {
  // The save status is hidden at this viewport width.
  await expect(page.getByText(/^Saved .* · revision \d+$/)).toHaveCount(1);
  const blob = (letter: string) =>
    Buffer.concat([
      Buffer.from([0, 0, 0, 11]),
      Buffer.from('ssh-ed25519'),
      Buffer.from([0, 0, 0, 32]),
      Buffer.alloc(32, letter),
    ]).toString('base64');
  await page.goto(`${running.url}/settings`);
  const dialog = page.getByRole('dialog', { name: 'Import a known_hosts file' });
  await page.getByRole('button', { name: 'Import known_hosts' }).click();
  await dialog
    .getByRole('textbox')
    .fill(
      `198.51.100.11 ssh-ed25519 ${blob('a')}\nelsewhere ssh-ed25519 ${blob('b')}\n@cert-authority * ssh-ed25519 ${blob('c')}\n`,
    );
  await dialog.getByRole('button', { name: 'Read' }).click();
  await expect(dialog.getByText('1 key for hosts in your plans, 1 new')).toBeVisible();
  await expect(dialog.getByText(/Line 3: @cert-authority/)).toBeVisible();
  await saveScreenshot(page, 'known-hosts-en-light-1280');
  await dialog.getByRole('button', { name: 'Accept 1 key' }).click();
  await expect(dialog).toBeHidden();
  await expect(page.locator('#host-keys').getByRole('cell', { name: '198.51.100.11' }).first()).toBeVisible();
});
