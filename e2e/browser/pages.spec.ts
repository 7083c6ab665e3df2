import { readFileSync } from 'node:fs';
import { type BrowserContext, expect, type Page, test } from '@playwright/test';
import { type RunningConsole, startConsole } from '../testing/console';
import { createOwner, owner, pageErrors, reload, signIn, waitForHydration, waitForSave } from '../testing/journey';
import { tabTo } from '../testing/keyboard';
import { saveScreenshot } from '../testing/looks';

/**
 * Tests every page in both languages, both colour schemes and two widths, plus keyboard use and persistence across
 * reloads and crashes.
 */
test.describe.configure({ mode: 'serial' });

const languages = { en: 'en', zh: 'zh-CN' } as const;
const sizes = [
  { width: 1280, height: 800 },
  { width: 1440, height: 900 },
];
const sections = [
  'hosts',
  'entry',
  'kubernetes',
  'storage',
  'etcd',
  'registry',
  'database',
  'rainbond',
  'artifacts',
] as const;

let running: RunningConsole;
let context: BrowserContext;
let page: Page;
let errors: string[];
let planAddress = '';

test.beforeAll(async ({ browser }) => {
  running = await startConsole();
  context = await browser.newContext();
  page = await context.newPage();
  errors = pageErrors(page);
  await createOwner(page, running.ownerLink);
});
test.afterAll(() => running.stop(page));
test.afterEach(() => {
  expect(errors).toEqual([]);
});

type Look = { language: keyof typeof languages; scheme: 'light' | 'dark'; name: string };

/** Matches the raw key that next-intl shows for a missing translation. */
const rawKey =
  /\b(audit-log|auth|checks-[a-z]+|cli|cluster|editor|errors|findings|hosts|plan|plans|preflight|review|run|runbook|runs|settings|shell|topology|ui|what-if|availability)\.[a-z][\w-]*\.[a-z]/i;

async function checkLayout(on: Page, { language, scheme, name }: Look): Promise<void> {
  await expect(on.locator('html')).toHaveAttribute('lang', languages[language]);
  await expect(on.locator('html')).toHaveAttribute('data-theme', scheme);
  for (const size of sizes) {
    await on.setViewportSize(size);
    // biome-ignore lint/performance/useDomNodeTextContent: textContent would include script contents
    expect(await on.locator('body').innerText(), name).not.toMatch(rawKey);
    const beyond = await on.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(beyond, `${name}, ${size.width} px: pixels beyond the right edge`).toBeLessThanOrEqual(0);
    await saveScreenshot(on, `${name}-${language}-${scheme}-${size.width}`);
  }
}

/** Checks the open page in both colour schemes, and ends in the one that it was loaded with. */
async function look(on: Page, loaded: Look): Promise<void> {
  await checkLayout(on, loaded);
  const scheme = loaded.scheme === 'light' ? 'dark' : 'light';
  await on.emulateMedia({ colorScheme: scheme });
  await checkLayout(on, { ...loaded, scheme });
  await on.emulateMedia({ colorScheme: loaded.scheme });
}

async function wear(on: Page, language: string, scheme: 'light' | 'dark'): Promise<void> {
  await on.emulateMedia({ colorScheme: scheme, reducedMotion: 'reduce' });
  await on.context().addCookies([{ name: 'slipway-language', value: language, url: running.url }]);
}

const textsOf = (language: string, namespace: string) =>
  JSON.parse(readFileSync(`messages/${language}/${namespace}.json`, 'utf8'));

const looks = [
  { language: 'en', scheme: 'light' },
  { language: 'zh', scheme: 'dark' },
] as const;

test('the missing-translation pattern matches message keys but not file names', () => {
  expect('Plan plans.empty.title').toMatch(rawKey);
  expect('kube-flannel.yml, plan.yaml, sha256sums.txt').not.toMatch(rawKey);
});

for (const { language, scheme } of looks) {
  test(`renders the pages without a plan: ${language}`, async ({ browser }) => {
    const stranger = await browser.newPage();
    const strange = pageErrors(stranger);
    await wear(stranger, language, scheme);
    await stranger.goto(`${running.url}/sign-in`);
    await expect(stranger.locator('h1')).toBeVisible();
    await look(stranger, { language, scheme, name: 'sign-in' });
    expect(strange).toEqual([]);
    await stranger.close();

    await wear(page, language, scheme);
    for (const [name, path] of [
      ['plans-empty', '/plans'],
      ['runs-empty', '/runs'],
      ['settings', '/settings'],
    ] as const) {
      await page.goto(running.url + path);
      await expect(page.locator('h1').first()).toBeVisible();
      await look(page, { language, scheme, name });
    }
  });
}

test('a button isn’t clickable before hydration, so no click is lost', async () => {
  const slow = await context.newPage();
  await wear(slow, 'en', 'light');
  const { promise: arrived, resolve: arrive } = Promise.withResolvers<void>();
  await slow.route('**/_next/static/**/*.js', (route) => arrived.then(() => route.continue()));
  await slow.goto(`${running.url}/plans`, { waitUntil: 'commit' });
  const button = slow.getByRole('button', { name: 'start with an empty plan' });
  await expect(button).toBeVisible();
  const pressed = button.click();
  await slow.waitForTimeout(1_000);
  arrive();
  await pressed;
  await expect(slow.getByRole('dialog', { name: 'New plan' })).toBeVisible();
  await slow.close();
});

test('creates a plan using only the keyboard', async () => {
  await wear(page, 'en', 'light');
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(`${running.url}/plans`);
  await waitForHydration(page);
  await page.getByRole('button', { name: 'start with an empty plan' }).focus();
  await page.keyboard.press('Enter');
  // The dialog focuses its first field automatically.
  await expect(page.getByLabel('Cluster name')).toBeFocused();
  await page.keyboard.type('keyboard');
  await tabTo(page.getByRole('checkbox', { name: 'Kubernetes only' }));
  await page.keyboard.press('Space');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Enter');
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);
  planAddress = page.url();

  await tabTo(page.getByRole('textbox', { name: 'Paste hosts' }));
  await page.keyboard.insertText('node-1 10.77.0.11\nnode-2 10.77.0.12\nnode-3 10.77.0.13');
  await tabTo(page.getByRole('button', { name: 'Add 3 hosts' }));
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-path="hosts.2.name"]')).toHaveValue('node-3');
  await waitForSave(page);
});

test('roles, steps, undo and redo work with the keyboard', async () => {
  const gateway = page
    .getByRole('group', { name: 'Roles of node-1' })
    .getByRole('button', { name: 'gateway', exact: true });
  await gateway.focus();
  const before = await gateway.getAttribute('aria-pressed');
  const other = before === 'true' ? 'false' : 'true';
  await page.keyboard.press('Space');
  await expect(gateway).toHaveAttribute('aria-pressed', other);
  await page.keyboard.press('Control+z');
  await expect(gateway).toHaveAttribute('aria-pressed', before ?? '');
  await page.keyboard.press('Control+Shift+z');
  await expect(gateway).toHaveAttribute('aria-pressed', other);
  await page.keyboard.press('Control+z');
  await expect(gateway).toHaveAttribute('aria-pressed', before ?? '');

  const step = page.getByRole('navigation', { name: 'Plan' }).getByRole('button', { name: /^Entry/ });
  await step.focus();
  await page.keyboard.press('Enter');
  await expect(step).toHaveAttribute('aria-current', 'step');
  await expect(page.locator('[data-path="entry.api.address"]')).toBeVisible();
});

test('Ctrl+K toggles the command palette, which opens a page by name', async () => {
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('combobox')).toBeFocused();
  await page.keyboard.press('Control+k');
  await expect(dialog).toBeHidden();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('sett');
  await page.keyboard.press('Enter');
  await page.waitForURL(/\/settings$/);
});

for (const { language, scheme } of looks) {
  test(`renders the pages with a plan: ${language}`, async () => {
    await wear(page, language, scheme);
    await page.goto(`${running.url}/plans`);
    await expect(page.getByText('keyboard', { exact: true }).first()).toBeVisible();
    await look(page, { language, scheme, name: 'plans' });
    await page.goto(planAddress);
    for (const [index, section] of sections.entries()) {
      const step = page.locator('nav [aria-current="step"], nav button:has(svg)').locator('visible=true');
      await expect(step.first()).toBeVisible();
      const steps = page.getByRole('navigation', { name: language === 'en' ? 'Plan' : '方案', exact: true });
      await steps.getByRole('button').nth(index).click();
      await expect(steps.locator('[aria-current="step"]')).toHaveCount(1);
      await look(page, { language, scheme, name: `editor-${section}` });
    }
    await page.goto(`${planAddress.split('?')[0]}/preflight`);
    const texts = textsOf(language, 'preflight');
    // Without a credential, every host is unreachable and no check passes.
    if (language === 'en') {
      await look(page, { language, scheme, name: 'preflight-never' });
      await page.getByRole('button', { name: 'Check 3 hosts' }).click();
    }
    await expect(page.locator('header').getByRole('button', { name: texts.act.again })).toBeVisible({
      timeout: 30_000,
    });
    await look(page, { language, scheme, name: 'preflight-unreached' });
    await page.goto(`${planAddress.split('?')[0]}/review`);
    await expect(
      page.getByRole('button', { name: language === 'en' ? /^Install on 3 hosts$/ : /3/ }).last(),
    ).toBeVisible();
    await look(page, { language, scheme, name: 'review-blocked' });
  });
}

for (const { language, scheme } of looks) {
  test(`renders the scan and known_hosts dialogs: ${language}`, async () => {
    await wear(page, language, scheme);
    const editor = textsOf(language, 'editor');
    const settings = textsOf(language, 'settings');
    await page.goto(`${planAddress.split('?')[0]}?section=hosts`);
    await page.getByRole('button', { name: editor.hosts.paste, exact: true }).click();
    await page.getByRole('button', { name: editor.scan.act, exact: true }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await look(page, { language, scheme, name: 'scan' });
    await page.goto(`${running.url}/settings`);
    await page.getByRole('button', { name: settings.hostKeys.import, exact: true }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await look(page, { language, scheme, name: 'known-hosts' });
  });
}

test('the language and colour scheme persist across a reload', async () => {
  await page.context().clearCookies({ name: 'slipway-language' });
  await page.emulateMedia({ colorScheme: 'light' });
  await page.goto(`${running.url}/plans`);
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await page.getByRole('button', { name: 'Dark theme' }).click();
  await page.getByRole('button', { name: 'Switch to 中文' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await reload(page);
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page
    .getByRole('button', { name: 'Switch to English' })
    .or(page.getByRole('button', { name: /English/ }))
    .first()
    .click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
});

test('accounts, sessions and plans survive a server crash', async () => {
  await page.goto('about:blank');
  await running.kill();
  await running.restart();
  await page.goto(planAddress);
  await expect(page.locator('[data-path="hosts.1.name"]')).toHaveValue('node-2');
  expect(running.output().match(/\/welcome#/g)).toHaveLength(1);
});

test('the setup link can’t create a second account, and the owner can sign in again', async () => {
  await page.getByRole('button', { name: `Account of ${owner.name}` }).click();
  await page.getByRole('menuitem', { name: 'Sign out' }).click();
  await page.waitForURL(/\/sign-in/);
  await page.goto(planAddress);
  await page.waitForURL(/\/sign-in\?next=/);
  await page.goto('about:blank');
  await page.goto(running.ownerLink);
  // The browser preserves the token in the URL fragment across the redirect.
  await page.waitForURL((url) => url.pathname === '/sign-in');
  await expect(page.getByRole('button', { name: 'Create account' })).toHaveCount(0);
  await signIn(page, running.url);
  await expect(page.getByText('keyboard', { exact: true }).first()).toBeVisible();
});
