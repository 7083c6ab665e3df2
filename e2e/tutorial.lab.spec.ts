import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, type Page, test } from '@playwright/test';
import { lowerCpuRequests } from './smoke/storage';
import { recordClicks } from './testing/clicks';
import { type RunningConsole, startConsole } from './testing/console';
import {
  enterPrivateKey,
  field,
  openStep,
  overridesAndArtifacts,
  owner,
  planAddress,
  reload,
  stubSourceSpeedTest,
  waitForSave,
} from './testing/journey';
import { type LabFacts, lab } from './testing/lab';
import { acceptLabKernel } from './testing/preflight';
import {
  applicationVip,
  bundledImage,
  bundleWithRainbond,
  choose,
  sharedClass,
  storageForRainbond,
} from './testing/rainbond';
import { expectRunSuccess } from './testing/run-log';

/**
 * Follows the quick start exactly: uses the controls that its bold labels identify, in order, and runs its commands.
 * SLIPWAY_E2E_TUTORIAL is en or zh. Lab-specific setup is in `adaptToLab`.
 */
const language = process.env.SLIPWAY_E2E_TUTORIAL ?? '';
test.describe.configure({ mode: 'serial' });
test.skip(() => language === '');
test.use({ locale: language === 'zh' ? 'zh-CN' : 'en-US' });

let text: string;
let labels: string[];
let folder: string;
let running: RunningConsole;
let page: Page;
let facts: LabFacts;
/** Clicks since the template dialog, excluding lab-only setup. */
let clicks: string[];

const label = () => labels.shift() ?? '(the quick start has no more labels)';
const control = (name: string) => page.getByRole('button', { name }).or(page.getByRole('link', { name }));
const shot = (name: string) => page.screenshot({ path: `screenshots/tutorial-${language}-${name}.png` });

test.beforeAll(async ({ browser }) => {
  if (language === '') return;
  text = await readFile(`docs/${language}/start/quick-start.md`, 'utf8');
  labels = [...text.matchAll(/\*\*([^*]+)\*\*/g)].map(([, bold = '']) => bold);
  folder = await mkdtemp(path.join(tmpdir(), 'slipway-tutorial-'));
  await bundleWithRainbond('mysql');
  facts = await lab.fresh(3);
  running = await startConsole();
  page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await stubSourceSpeedTest(page);
});
test.afterAll(async () => {
  if (language === '') return;
  await lab.end(running, page);
  await rm(folder, { recursive: true });
});

async function uncounted(forLab: () => Promise<void>): Promise<void> {
  const before = clicks.length;
  await forLab();
  clicks.length = before;
}

/**
 * Container hosts need overrides, can't run Longhorn and have no Internet access. The shared helpers require the
 * English UI.
 */
async function adaptToLab(): Promise<void> {
  const switchTo = async (value: string) => {
    await page.context().addCookies([{ name: 'slipway-language', value, url: running.url }]);
    await reload(page);
  };
  await acceptLabKernel(page);
  await switchTo('en');
  await openStep(page, 'Rainbond');
  await expect(field(page, 'rainbond.domainSuffix')).toHaveValue('apps.example.com');
  await field(page, 'rainbond.installVersion').fill('v6.9.3-release');
  await openStep(page, 'Storage');
  await choose(page, /^Storage$/, /^Existing StorageClass/);
  await field(page, 'storage.name').fill(sharedClass);
  await overridesAndArtifacts(page, facts);
  await waitForSave(page);
  await switchTo(language);
}

test('steps 1 and 2: creates the account and the plan', async () => {
  await page.goto(running.ownerLink);
  for (const value of [owner.name, owner.email, owner.password])
    await page.getByLabel(label(), { exact: true }).fill(value);
  await control(label()).click();
  const template = label();
  await control(`${label()}: ${template}`).click();
  const dialog = page.getByRole('dialog').first();
  await dialog.getByLabel(label()).fill('prod');
  for (const [index, { address }] of facts.hosts.entries())
    await dialog.getByPlaceholder(`10.0.0.${11 + index}`, { exact: true }).fill(address);
  await dialog.getByLabel(label(), { exact: true }).fill(facts.ssh.user);
  await dialog.getByLabel(label()).click();
  await page.getByRole('option', { name: label() }).click();
  const credential = page.getByRole('dialog').last();
  await credential.getByLabel(label(), { exact: true }).fill('lab');
  await enterPrivateKey(credential, await lab.privateKey(facts), label());
  await control(label()).click();
  await dialog.getByLabel(label()).fill(facts.vip);
  await dialog.getByLabel(label()).fill(applicationVip(facts));
  await dialog.getByLabel(label()).fill('apps.example.com');
  await shot('2-plan');
  await dialog.getByRole('button', { name: label() }).click();
  await page.waitForURL(/\/install$/);
  clicks = await recordClicks(page);
});

test('step 2: opens the editor and returns with one click each', async () => {
  await control(label()).click();
  await page.waitForURL(/from=install/);
  await uncounted(adaptToLab);
  await control(label()).click();
  await page.waitForURL(/\/install$/);
});

test('step 3: accepts the host keys', async () => {
  const accept = control(label());
  await expect(accept).toBeVisible();
  await shot('3-keys');
  await accept.click();
});

test('step 4: preflight has no blocking findings', async () => {
  const [allChecks, again] = [control(label()), control(label())];
  const address = `${planAddress(page).replace('/plans/', '/api/v1/plans/')}/preflight`;
  // The hosts share this machine's disk, so the disk speed check can fail intermittently.
  for (let left = 5; ; left -= 1) {
    await expect(allChecks).toBeVisible({ timeout: 300_000 });
    const { findings }: { findings: { severity: string }[] } = await (await page.request.get(address)).json();
    const blocking = findings.filter(({ severity }) => severity === 'block');
    if (left === 0) expect(blocking).toEqual([]);
    if (blocking.length === 0) break;
    await uncounted(async () => {
      await again.click();
      await expect(allChecks).toBeHidden();
    });
  }
  await shot('4-summary');
});

test('steps 5 and 6: installs within five clicks and reaches the Rainbond console', async () => {
  await expect(control(label())).toBeVisible();
  await control(label()).click();
  await page.waitForURL(/\/runs\/\d+/);
  console.log(`clicks after the dialog: ${clicks.join(', ')}`);
  // One click for the host keys, one for Install, and two for the optional visit to the editor.
  expect(clicks).toHaveLength(4);
  await storageForRainbond();
  await lowerCpuRequests();
  const showLogin = control(label());
  await expectRunSuccess(page, showLogin, 25 * 60_000);
  await shot('5-installed');
  await showLogin.click();
  await expect(page.getByText('admin', { exact: true })).toBeVisible();
  await page.keyboard.press('Escape');
  expect((await fetch(`http://${applicationVip(facts)}:7070`)).status).toBe(200);
});

test('step 7: deploys an application with kubectl', async () => {
  const download = page.waitForEvent('download');
  await control(label()).first().click();
  const kubeconfig = await download;
  await kubeconfig.saveAs(path.join(folder, kubeconfig.suggestedFilename()));
  const manifests = /```yaml\n([\s\S]*?)```/.exec(text)?.[1] ?? '';
  await writeFile(path.join(folder, 'hello.yaml'), manifests.replace(/(?<=image: ).*/, bundledImage));
  const run = async (program: string) => {
    const command = new RegExp(`^ {4}(${program} .*)`, 'm').exec(text)?.[1] ?? 'false';
    const typed = command.replace('APPLICATION_ADDRESS', applicationVip(facts));
    return (await promisify(execFile)('bash', ['-c', typed], { cwd: folder })).stdout;
  };
  await run('kubectl');
  await expect.poll(() => run('curl').catch(() => '')).toMatch(/^hello from hello-/);
  expect(labels).toEqual([]);
});
