import { type BrowserContext, expect, type Page } from '@playwright/test';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { buildPlan, outside } from '../../lib/plan/testing/build-plan';
import { importPlan, pageErrors, reload } from '../testing/journey';
import { saveScreenshot } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests failure simulation in the editor: impact, causes, remedies and the shareable page. */
test.describe.configure({ mode: 'serial' });

const credential = 'ops-key-of-this-console';

/** Returns the plan from the Rainbond guide: three hosts in three racks, with all data on one NFS server. */
function guide(): string {
  const plan = buildPlan(['all @Rack A', 'all nfs @Rack B', 'all @Rack C'], {
    ...outside,
    name: 'prod-shanghai',
    storage: { kind: 'nfs-server' },
  });
  return planToYaml({
    ...plan,
    hosts: plan.hosts.map((host) => ({ ...host, ssh: { ...host.ssh, credential } })),
  });
}

let running: SharedConsole;
let context: BrowserContext;
let page: Page;
let errors: string[];
let planAddress = '';

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
  context = page.context();
  await importPlan(page, running.url, guide());
  planAddress = page.url().split('?')[0] ?? '';
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const heading = (name: string) => page.getByRole('heading', { level: 1, name, exact: true });
const card = (name: RegExp) => page.getByRole('region', { name: 'Topology' }).getByRole('button', { name });
const verdict = (name: RegExp) => page.getByRole('list', { name: 'Verdicts' }).getByRole('button', { name });
const failed = () => new URL(page.url()).searchParams.getAll('fail');

test('“What if” initially shows the grade and the minimal failure sets', async () => {
  await page.getByRole('radio', { name: 'What if' }).click();
  await expect(heading('Fault tolerance of this plan')).toBeFocused();
  await expect(page.getByText('Kubernetes survives losing any host, but other services don’t')).toBeVisible();
  const storage = page.getByRole('row', { name: /^Storage I\/O/ });
  await expect(storage.getByRole('button')).toHaveText(['node-2']);
  await expect(page.getByRole('row', { name: /^etcd quorum/ }).getByRole('button')).toHaveText([
    'any 2 of 3: node-1, node-2, node-3',
  ]);
  await expect(page.getByText('Nothing has failed.')).toBeVisible();
});

test('handles two clicks without a render between them', async () => {
  const press = (mode: string) =>
    card(/^node-3 /).evaluate((host: HTMLElement, value) => {
      host.click();
      document.querySelector<HTMLElement>(`[role="radio"][data-value="${value}"]`)?.click();
    }, mode);
  const mode = () => new URL(page.url()).searchParams.get('what-if');
  await press('cut-off');
  expect([mode(), ...failed()]).toEqual(['cut-off', 'node-3']);
  await expect(card(/^node-3 /)).toHaveAttribute('aria-pressed', 'true');
  await press('powered-off');
  expect([mode(), ...failed()]).toEqual(['powered-off']);
  await expect(page.getByText('Nothing has failed.')).toBeVisible();
});

test('clicking a host simulates its failure and explains the impact', async () => {
  await card(/^node-2 /).click();
  await page.getByRole('radio', { name: 'Destroyed, disk included' }).click();
  await expect(heading('node-2 lost with its disk')).toBeVisible();
  await expect(page.getByText('node-2 lost with its disk: 1 data lost, 4 down, 2 degraded, 5 up')).toBeAttached();
  await expect(card(/^node-2 .*Destroyed, disk included/)).toHaveAttribute('aria-pressed', 'true');

  const worst = verdict(/^data lost Storage: data/i);
  await expect(worst).toHaveAttribute('aria-expanded', 'true');
  await expect(page.getByText('storage.nfs.single-data', { exact: true })).toBeVisible();
  const chain = page.getByRole('list', { name: 'How the failure affects this capability' });
  await expect(chain.getByRole('listitem')).toHaveText(['node-2', 'NFS server', 'stored data']);
  await expect(page.getByRole('link', { name: 'nfs(5), hard mounts' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Timeline' }).getByRole('listitem')).toHaveCount(5);
});

test('supports failing hosts, expanding results and exiting by keyboard', async () => {
  await card(/^node-1 /).focus();
  await page.keyboard.press('Enter');
  await expect(heading('node-2, node-1 lost with all disks')).toBeVisible();
  expect(failed()).toEqual(['node-2', 'node-1']);
  await page.keyboard.press('Enter');
  expect(failed()).toEqual(['node-2']);
  // The results render after the URL changes. A row focused earlier could be reused for another capability.
  await expect(heading('node-2 lost with its disk')).toBeVisible();

  const etcd = verdict(/etcd quorum/);
  await etcd.focus();
  await page.keyboard.press('Enter');
  await expect(etcd).toHaveAttribute('aria-expanded', 'true');
  await expect(page.getByText('etcd.quorum', { exact: true })).toBeVisible();

  await page.keyboard.press('Escape');
  await expect(page.getByRole('radio', { name: 'Edit' })).toBeFocused();
  await page.goBack();
  await expect(heading('node-2 lost with its disk')).toBeVisible();
});

test('Escape closes a menu without leaving the simulation', async () => {
  await page.getByRole('button', { name: 'Host, rack, VIP or service' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'Rack C' }).focus();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(heading('node-2 lost with its disk')).toBeVisible();
  await page.getByRole('button', { name: 'Host, rack, VIP or service' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'Rack C' }).click();
  await expect(heading('node-2, Rack C lost with all disks')).toBeVisible();
  await page.getByRole('button', { name: 'Restore Rack C' }).click();
  await expect(heading('node-2 lost with its disk')).toBeVisible();
});

test('simulates a VIP failure by click, by keyboard and from the menu', async () => {
  const vip = card(/^VIP 10\.0\.0\.100/);
  await vip.click();
  await expect(heading('node-2 lost with its disk, VIP 10.0.0.100 unreachable')).toBeVisible();
  expect(failed()).toEqual(['node-2', 'vip:application']);
  await expect(vip).toHaveAttribute('aria-pressed', 'true');
  await expect(verdict(/^down Application entry/i)).toBeVisible();
  await vip.focus();
  await page.keyboard.press('Enter');
  await expect(heading('node-2 lost with its disk')).toBeVisible();
  await page.getByRole('button', { name: 'Host, rack, VIP or service' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'VIP 10.0.0.100' }).click();
  await expect(verdict(/^down Application entry/i)).toBeVisible();
  await page.getByRole('button', { name: 'Restore VIP 10.0.0.100' }).click();
  await expect(heading('node-2 lost with its disk')).toBeVisible();
});

test('the simulated failure survives a reload', async () => {
  await reload(page);
  await expect(heading('node-2 lost with its disk')).toBeVisible();
  expect(failed()).toEqual(['node-2']);
});

test('trying a remedy edits the plan as a single undo step', async () => {
  await page.getByRole('button', { name: 'Try: Longhorn on the cluster’s hosts, 3 copies' }).click();
  await expect(page.getByText('Tried: Longhorn on the cluster’s hosts, 3 copies')).toBeVisible();
  await expect(verdict(/^data lost Storage: data/i)).toBeHidden();
  await page.getByRole('button', { name: 'Show the change' }).click();
  await expect(page.getByText('kind: longhorn')).toBeVisible();
  await expect(page.getByText(/^Saved .* · revision 2$/)).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(verdict(/^data lost Storage: data/i)).toBeVisible();
  await expect(page.getByText('Tried: Longhorn on the cluster’s hosts, 3 copies')).toBeHidden();
  await page.getByRole('button', { name: 'Back to editing' }).click();
  await expect(page.getByText(/^Saved .* · revision 3$/)).toBeVisible();
});

test('opens the simulation from the editor toolbar and from the review', async () => {
  await page
    .getByRole('group', { name: 'Lose a host' })
    .getByRole('button', { name: /^Lose node-3/ })
    .click();
  await expect(heading('node-3 powered off')).toBeVisible();
  await page.goto(`${planAddress}/review`);
  await page.getByRole('link', { name: 'What if' }).click();
  await expect(heading('Fault tolerance of this plan')).toBeVisible();
});

test('the shareable page supports Chinese, omits credentials and prints without toolbars', async () => {
  await page.goto(`${planAddress}?what-if=lost&fail=node-2`);
  const opened = context.waitForEvent('page');
  await page.getByRole('link', { name: 'Share page' }).click();
  const sheet = await opened;
  const strange = pageErrors(sheet);
  await expect(sheet.getByRole('heading', { name: 'node-2 lost with its disk' })).toBeVisible();
  // Positive control: the editor page does contain the credential name.
  const html = async (address: string) => (await sheet.request.get(address)).text();
  expect(await html(planAddress)).toContain(credential);
  expect(await html(sheet.url())).not.toContain(credential);

  await sheet.getByRole('radio', { name: '中文' }).click();
  await expect(sheet.getByRole('heading', { name: 'node-2 连同磁盘丢失' })).toBeVisible();
  await expect(sheet.locator('article')).toHaveAttribute('lang', 'zh-CN');
  for (const text of [
    '单台 NFS 服务器的数据只存放在一块磁盘上，没有副本。',
    'storage.nfs.single-data',
    '各项能力中断',
  ]) {
    await expect(sheet.getByText(text).first()).toBeVisible();
  }
  await reload(sheet);
  await expect(sheet.getByRole('heading', { name: 'node-2 连同磁盘丢失' })).toBeVisible();

  await expect(sheet.getByRole('banner')).toBeVisible();
  await sheet.emulateMedia({ media: 'print', colorScheme: 'dark' });
  await expect(sheet.locator('header').first()).toBeHidden();
  await expect(sheet.getByRole('radio', { name: '中文' })).toBeHidden();
  const paper = await sheet.evaluate(() => getComputedStyle(document.body).backgroundColor);
  expect(paper).toBe('rgb(255, 255, 255)');
  const pages = (await sheet.pdf({ format: 'A4', preferCSSPageSize: true }))
    .toString('latin1')
    .match(/\/Type \/Page\b/g);
  expect(pages?.length).toBeGreaterThan(2);
  expect(strange).toEqual([]);
  await sheet.close();
});

test('the shareable page shows fault tolerance when no failure is simulated', async () => {
  await page.goto(`${planAddress}/what-if`);
  await expect(page.getByRole('heading', { name: 'Fault tolerance of this plan' })).toBeVisible();
  await expect(page.getByText('No failure is simulated on this page.', { exact: false })).toBeVisible();
  await expect(page.getByRole('row', { name: /^Storage: data/ })).toContainText('node-2');
});

for (const [language, name] of [
  ['en', 'Verdicts'],
  ['zh', '结论'],
] as const) {
  for (const size of [
    { width: 1280, height: 800 },
    { width: 1440, height: 900 },
  ]) {
    test(`the simulation fits the window: ${language}, ${size.width}`, async () => {
      await context.addCookies([{ name: 'slipway-language', value: language, url: running.url }]);
      await page.setViewportSize(size);
      await page.goto(`${planAddress}?what-if=powered-off&fail=node-1&fail=domain:Rack+C&fail=service:registry`);
      await expect(page.getByRole('list', { name })).toBeVisible();
      const beyond = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      expect(beyond).toBeLessThanOrEqual(0);
      for (const scheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme: scheme });
        await saveScreenshot(page, `what-if-${language}-${scheme}-${size.width}`);
      }
    });
  }
}
