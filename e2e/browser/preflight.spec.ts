import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { expect, type Page } from '@playwright/test';
import type { Client } from 'pg';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { buildPlan, outside } from '../../lib/plan/testing/build-plan';
import { type Report, reportSchema } from '../../lib/preflight/result';
import { importPlan, newCredential, openStep, owner, waitForHydration, waitForSave } from '../testing/journey';
import { createAxeBuilder } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests the preflight page with unreachable hosts, where no check may appear to have passed. */
let database: Client;
let running: SharedConsole;
let page: Page;
let errors: string[];
let planId = '';
/** Accepts connections but never responds. */
let silent: Server;
const taken = new Set<Socket>();
const unreachable = 'node-1';
const mute = 'node-2';

// Each test depends on the state left by the previous one.
test.describe.configure({ mode: 'serial' });
test.beforeAll(async ({ openConsole }) => {
  // A real warning needs a reachable host, so the test inserts one directly into the database.
  ({ running, database, page, errors } = await openConsole());
  silent = createServer((socket) => {
    taken.add(socket);
    socket.on('error', () => {});
  }).listen(0, '127.0.0.1');
  await new Promise((resolve) => silent.once('listening', resolve));
  const plan = buildPlan(['all', 'all', 'cp'], { ...outside, name: 'dark' });
  const [first, second, third] = plan.hosts;
  for (const host of plan.hosts) Object.assign(host, { address: '127.0.0.1' });
  if (first) first.ssh.port = 1;
  if (second) second.ssh.port = (silent.address() as AddressInfo).port;
  if (third) third.ssh.port = 2;
  await importPlan(page, running.url, planToYaml(plan));
  planId = /plans\/([0-9a-f-]{36})/.exec(page.url())?.[1] ?? '';
  await openStep(page, 'Hosts');
  await newCredential(page, { name: 'ops', password: 'hunter2-never-shown' });
  await expect(page.getByText(/^Saved .* · revision \d+$/)).toBeVisible();
});
function closeSilentHost(): void {
  for (const socket of taken) socket.destroy();
  silent?.close();
}
test.afterAll(closeSilentHost);
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const open = (in_: string = 'en') =>
  page
    .context()
    .addCookies([{ name: 'slipway-language', value: in_, url: running.url }])
    .then(() => page.goto(`${running.url}/plans/${planId}/preflight`));
const exportOf = async (format: string) =>
  page.request.get(`${running.url}/api/plans/${planId}/preflight?format=${format}`);
const report = async (): Promise<Report> => reportSchema.parse(await (await exportOf('json')).json());
const count = async (state: string) => (await report()).results.filter((result) => result.state === state).length;
/** Locates the cells shown as passed. */
const green = () => page.locator('[data-check][aria-label*=": passed"]');
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: typeof name === 'string' });

async function finished(): Promise<void> {
  await expect.poll(async () => (await report()).state, { timeout: 90_000 }).not.toBe('running');
  await expect(button('Stop')).toHaveCount(0);
}

test('shows no passed checks and no export before the first preflight', async () => {
  await open();
  await expect(button('Check 3 hosts')).toBeEnabled();
  await expect(page.getByText('Nothing checked yet')).toBeVisible();
  await expect(button('Export report')).toHaveCount(0);
  expect((await exportOf('html')).status()).toBe(404);
  await expect(green()).toHaveCount(0);
});

test('stopping preflight marks the remaining checks as not run', async () => {
  await open();
  await button('Check 3 hosts').click();
  // The unresponsive host keeps preflight running.
  await expect(button('Stop')).toBeEnabled();
  await expect.poll(() => taken.size).toBeGreaterThan(0);
  await button('Stop').click();
  await finished();
  await expect(page.getByText('Stopped', { exact: true })).toBeVisible();
  expect((await report()).state).toBe('stopped');
  expect(await count('passed')).toBe(0);
  expect((await report()).results.some((result) => result.state === 'not-run' && result.reason === 'stopped')).toBe(
    true,
  );
});

test('unreachable hosts block the install, and their checks are skipped with a reason', async () => {
  test.setTimeout(150_000);
  await open();
  await button('Check again').first().click();
  await expect(button('Stop')).toBeVisible();
  await finished();
  const found = await report();
  expect(found.state).toBe('finished');
  const hostOf = (name: string) => found.hosts.find((host) => host.name === name);
  expect(hostOf(unreachable)).toMatchObject({ state: 'failed', error: { code: 'refused' } });
  expect(hostOf(mute)).toMatchObject({
    state: 'failed',
    error: { code: expect.stringMatching(/^(timeout|dropped)$/) },
  });
  expect(await count('passed')).toBe(0);

  const list = page.getByRole('region', { name: 'Findings' });
  await expect(list.getByRole('listitem').first()).toContainText('The host can’t be reached');
  await list
    .getByRole('radio', { name: 'Not run' })
    .or(list.getByRole('button', { name: 'Not run' }))
    .first()
    .click();
  await expect(list.getByText('connection refused').first()).toBeVisible();
  await expect(green()).toHaveCount(0);
  await expect(page.getByText(/findings? blocks? the install/)).toBeVisible();

  // The review page shows the finding too.
  await page.goto(`${running.url}/plans/${planId}/review`);
  await expect(page.getByText('The host can’t be reached').first()).toBeVisible();
});

test('exports the report as HTML and JSON without secrets, only to signed-in users', async ({ request }) => {
  for (const format of ['html', 'json']) {
    const stranger = await request.get(`${running.url}/api/plans/${planId}/preflight?format=${format}`);
    expect(stranger.status()).toBe(401);
    expect(await stranger.text()).not.toContain(unreachable);
    const own = await exportOf(format);
    expect(own.status()).toBe(200);
    expect(await own.text()).toContain(unreachable);
    expect(await own.text()).not.toContain('hunter2');
  }
  expect((await exportOf('html')).headers()['content-type']).toContain('text/html');
  expect(await (await exportOf('html')).text()).toContain('The host can’t be reached');
  await open();
  await button('Export report').click();
  for (const [name, format] of [
    ['As a printable page', 'html'],
    ['As JSON', 'json'],
  ] as const)
    await expect(page.getByRole('menuitem', { name })).toHaveAttribute('href', new RegExp(`format=${format}$`));
  await page.keyboard.press('Escape');
});

/** Rewrites the latest report so that the first host has one passed check and one warning. */
async function withWarning(): Promise<void> {
  const found = await report();
  const passes = (check: string): Report['results'][number] => ({
    ...{
      check,
      host: unreachable,
      state: 'passed',
      values: { code: 'ok', user: 'root' },
      at: found.startedAt,
      tookMs: 5,
    },
  });
  const changed: Report = {
    ...found,
    version: found.version + 1,
    results: found.results.map((result) =>
      result.check === 'virt.detect' && result.host === unreachable
        ? {
            ...{ check: result.check, host: result.host, state: 'finding', severity: 'warn' },
            ...{ values: { found: 'lxc', kind: 'container' }, at: found.startedAt, tookMs: 5 },
          }
        : result.check === 'ssh.auth' && result.host === unreachable
          ? passes(result.check)
          : result,
    ),
  };
  await database.query('UPDATE preflight SET report = $1 WHERE id = $2', [JSON.stringify(changed), found.id]);
}

test('accepts a warning with a reason and user name, then withdraws the acceptance', async () => {
  await withWarning();
  await open();
  const list = page.getByRole('region', { name: 'Findings' });
  // Confirms that this locator can match: the earlier tests expect zero matches.
  await expect(green()).toHaveCount(1);
  await list.getByRole('button', { name: 'The host is a container' }).click();
  await button('Accept with a reason').click();
  await button(/^Accept$/).click();
  await expect(page.getByText('Enter a reason')).toBeVisible();
  await page.getByLabel('Reason for accepting').fill('a test rig');
  await button(/^Accept$/).click();
  const kept = page.getByText(new RegExp(`Accepted by ${owner.name} on .*: a test rig`));
  await expect(kept.first()).toBeVisible();
  const { rows } = await database.query<{ document: { accepted: object[] } }>(
    'SELECT document FROM plan_revision WHERE plan_id = $1 ORDER BY number DESC LIMIT 1',
    [planId],
  );
  expect(rows[0]?.document.accepted).toMatchObject([
    { id: 'virt.detect', hosts: [unreachable], reason: 'a test rig', by: owner.name },
  ]);
  // Accepting a warning doesn't make the report outdated.
  await expect(page.getByText('The plan has changed since this preflight')).toHaveCount(0);
  await button('Withdraw').click();
  await expect(kept).toHaveCount(0);
});

for (const language of ['en', 'zh'] as const) {
  for (const scheme of ['light', 'dark'] as const) {
    test(`the preflight page has no axe violations: ${language}, ${scheme}`, async () => {
      await page.emulateMedia({ colorScheme: scheme });
      await open(language);
      await expect(page.locator('html')).toHaveAttribute('data-theme', scheme);
      await expect(page.locator('html')).toHaveAttribute('lang', new RegExp(`^${language}`));
      await expect(page.locator('[data-check]').first()).toBeVisible();
      const title = language === 'en' ? 'The host can’t be reached' : '无法连接主机';
      await expect(page.getByText(title).first()).toBeVisible();
      const { violations } = await createAxeBuilder(page).analyze();
      const said = violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id} at ${target.join(' ')}`));
      expect(said).toEqual([]);
    });
  }
}

test('a viewer can read the report but can’t run checks, accept or fix findings', async () => {
  await page.emulateMedia({ colorScheme: 'light' });
  await database.query(`UPDATE "user" SET role = 'viewer'`);
  await open();
  await expect(button('Check again').first()).toBeDisabled();
  await page.getByRole('region', { name: 'Findings' }).getByRole('button', { name: 'The host is a container' }).click();
  await expect(page.getByText('Check manually').first()).toBeVisible();
  for (const act of ['Accept with a reason', /^Fix/]) await expect(button(act)).toHaveCount(0);
  expect((await exportOf('json')).status()).toBe(200);
});

test('rerunning preflight shows hosts that were renamed after the page loaded', async () => {
  await database.query(`UPDATE "user" SET role = 'owner'`);
  await open();
  const rows = (name: string) => page.getByRole('rowheader', { name: new RegExp(`^${name} 127`) });
  await expect(rows('node-3')).toBeVisible();
  const other = await page.context().newPage();
  await other.goto(`${running.url}/plans/${planId}`);
  await waitForHydration(other);
  await other.locator('[data-path="hosts.2.name"]').fill('renamed');
  await waitForSave(other);
  await other.close();
  await button('Check again').first().click();
  await expect(rows('renamed')).toBeVisible();
  await expect(rows('node-3')).toHaveCount(0);
  // An earlier test covers the SSH timeout.
  closeSilentHost();
  await finished();
  await expect(page.getByText('The plan has changed since this preflight')).toHaveCount(0);
});
