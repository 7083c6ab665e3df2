import { type BrowserContext, expect, type Locator, type Page } from '@playwright/test';
import { planFromYaml, planToYaml } from '../../lib/plan/document/plan-yaml';
import { type Plan, roles } from '../../lib/plan/schema';
import { buildPlan, outside } from '../../lib/plan/testing/build-plan';
import {
  importPlan,
  openStep,
  openWithDelayedScripts,
  owner,
  pageErrors,
  reload,
  signIn,
  waitForHydration,
  waitForSave,
} from '../testing/journey';
import { choose, tabTo, typeInto } from '../testing/keyboard';
import { waitForStablePosition } from '../testing/settled';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests the editor with a real browser and server: keyboard-only use, dragging, saving and concurrent edits. */
test.describe.configure({ mode: 'serial' });

let running: SharedConsole;
let context: BrowserContext;
let page: Page;
let errors: string[];

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
  context = page.context();
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const field = (path: string, on = page): Locator => on.locator(`[data-path="${path}"]`);
const step = (name: RegExp): Locator =>
  page.getByRole('navigation', { name: 'Plan', exact: true }).getByRole('button', { name });
const group = (name: RegExp): Locator => page.getByRole('group', { name });
const role = (host: string, name: string): Locator =>
  page.getByRole('group', { name: `Roles of ${host}` }).getByRole('button', { name, exact: true });
const undo = (): Promise<void> => page.keyboard.press('Control+z');

/** Returns the plan as saved on the server. */
async function stored(): Promise<Plan> {
  await waitForSave(page);
  const planId = new URL(page.url()).pathname.split('/')[2];
  const response = await context.request.get(`${running.url}/api/plans/${planId}/export?format=yaml`);
  const read = planFromYaml(await response.text());
  if (!read.plan) throw new Error(`the exported plan can’t be read: ${JSON.stringify(read.errors)}`);
  return read.plan;
}

test('accepts a warning with a reason, which the review shows', async () => {
  const plan = buildPlan(['all', 'all', 'all'], {
    ...outside,
    etcd: { kind: 'kubernetes' },
    rainbond: { kind: '5.17', enableHA: false, consoleReplicas: 1 },
  });
  await importPlan(page, running.url, planToYaml(plan));
  await openStep(page, 'Rainbond');
  const warning = card('plan.rainbond.ha');
  await warning.getByRole('button', { name: 'Accept with a reason' }).click();
  await warning.getByRole('button', { name: 'Accept', exact: true }).click();
  await expect(warning).toContainText('Enter a reason');
  await page.getByLabel('Reason for accepting').fill('one console is enough here');
  await warning.getByRole('button', { name: 'Accept', exact: true }).click();
  const kept = new RegExp(`^Accepted by ${owner.name} on .*: one console is enough here$`);
  await expect(page.getByText(/^Accepted by Olga Owner, .*one console is enough here/)).toBeVisible();
  const { accepted } = await stored();
  expect(accepted).toMatchObject([{ id: 'plan.rainbond.ha', reason: 'one console is enough here', by: owner.name }]);
  await page.getByRole('button', { name: 'Review' }).click();
  await page.waitForURL(/\/review$/);
  await expect(page.getByText(kept)).toBeVisible();
  await expect(page.getByRole('button', { name: /^Install on 3 hosts$/ })).toBeDisabled();
  await page.goto(page.url().replace(/\/review$/, '?section=rainbond'));
  await page.getByRole('button', { name: 'Withdraw' }).click();
  await expect(warning).toBeVisible();
  await waitForSave(page);
});

test('creates the guide’s plan, including Rainbond, without a mouse', async () => {
  await page.goto(`${running.url}/plans`);
  await tabTo(page.getByRole('button', { name: 'New plan' }));
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('Cluster name')).toBeFocused();
  await page.keyboard.type('by-keys');
  await tabTo(page.getByRole('checkbox', { name: 'Kubernetes only' }));
  await page.keyboard.press('Space');
  await choose(page.getByRole('dialog').getByRole('group', { name: 'Start with' }), 'Empty plan');
  await page.keyboard.press('Enter');
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);

  await tabTo(page.getByLabel('Paste hosts'));
  for (const host of [1, 2, 3]) {
    await page.keyboard.type(`node-${host} 10.77.1.1${host}`, { delay: 5 });
    await page.keyboard.press('Enter');
  }
  await tabTo(page.getByRole('button', { name: 'Add 3 hosts' }));
  await page.keyboard.press('Enter');
  for (const [index, rack] of ['Row 1', 'Row 2', 'Row 3'].entries()) {
    const host = `node-${index + 1}`;
    await tabTo(role(host, 'build'));
    await page.keyboard.press('Space');
    await expect(role(host, 'build')).toHaveAttribute('aria-pressed', 'false');
    await tabTo(page.getByRole('button', { name: `More about ${host}` }));
    await page.keyboard.press('Enter');
    await typeInto(field(`hosts.${index}.failureDomain`), rack, { back: true });
    await page.keyboard.press('Enter');
  }

  await goTo(/^Entry/);
  await choose(group(/^Applications/), 'Virtual IP with Keepalived');
  await typeInto(field('entry.application.address'), '10.77.1.100');
  await choose(group(/^Kubernetes API/), 'Same as the application entry');
  await goTo(/^Kubernetes/);
  await typeInto(field('kubernetes.version'), 'v1.36.2');
  await goTo(/^Storage/);
  await choose(group(/^Storage/), 'External NFS server');
  await typeInto(field('storage.server'), '10.77.1.60');
  await typeInto(field('storage.path'), '/srv/rainbond');
  await goTo(/^Database/);
  await choose(group(/^Database/), 'External MySQL');
  await typeInto(field('database.host'), '10.77.1.50');
  await goTo(/^Registry/);
  await choose(group(/^Registry/), 'External');
  await typeInto(field('registry.address'), 'registry.corp.example');
  await goTo(/^Rainbond/);
  await choose(group(/^Rainbond/), 'Rainbond 6.x');
  await typeInto(field('rainbond.domainSuffix'), 'apps.corp.example');
  await goTo(/^etcd/);
  await choose(group(/etcd$/), 'The Kubernetes etcd');

  const plan = await stored();
  const withoutBuild = new Set(roles.filter((each) => each !== 'build'));
  expect(plan.hosts.map(({ address, failureDomain }) => `${address} ${failureDomain}`)).toEqual([
    '10.77.1.11 Row 1',
    '10.77.1.12 Row 2',
    '10.77.1.13 Row 3',
  ]);
  for (const host of plan.hosts) expect(new Set(host.roles)).toEqual(withoutBuild);
  expect(plan).toMatchObject({
    name: 'by-keys',
    entry: { api: { kind: 'application-entry' }, application: { kind: 'keepalived', address: '10.77.1.100' } },
    kubernetes: { distribution: 'kubeadm', version: 'v1.36.2' },
    storage: { kind: 'external-nfs', server: '10.77.1.60', path: '/srv/rainbond' },
    etcd: { kind: 'kubernetes' },
    registry: { kind: 'external', address: 'registry.corp.example' },
    database: { kind: 'external', host: '10.77.1.50' },
    rainbond: { kind: '6.x', domainSuffix: 'apps.corp.example' },
  });
});

test('dragging a host to another rack updates the form, and Ctrl+Z undoes it', async () => {
  await step(/^Hosts/).click();
  await page.getByRole('button', { name: 'More about node-2' }).click();
  const domain = field('hosts.1.failureDomain');
  await expect(domain).toHaveValue('Row 2');
  const [from, to] = [await waitForStablePosition(drawn('host:1')), await waitForStablePosition(drawn('domain:Row 1'))];
  await page.mouse.move(from.x + from.width / 2, from.y + 14);
  await page.mouse.down();
  await page.mouse.move(from.x + from.width / 2 - 20, from.y + 40, { steps: 4 });
  await page.mouse.move(to.x + to.width / 2, to.y + to.height / 2, { steps: 8 });
  await page.mouse.up();
  await expect(domain).toHaveValue('Row 1');
  await expect(drawn('domain:Row 1')).toContainText('2 hosts');
  await undo();
  await expect(domain).toHaveValue('Row 2');
  await expect(drawn('domain:Row 1')).toContainText('1 host');
});

test('reorders racks with the keyboard as a single undo step', async () => {
  const up = page.getByRole('button', { name: 'Move Row 2 up' });
  const first = async () => {
    const [one, two] = [
      await waitForStablePosition(drawn('domain:Row 1')),
      await waitForStablePosition(drawn('domain:Row 2')),
    ];
    return one.x < two.x ? 'Row 1' : 'Row 2';
  };
  expect(await first()).toBe('Row 1');
  await up.focus();
  await page.keyboard.press('Enter');
  await expect(page.getByText('Row 2 is now at position 1 of 3')).toBeAttached();
  await expect(up).toBeFocused();
  await expect(up).toHaveAttribute('aria-disabled', 'true');
  await expect.poll(first).toBe('Row 2');
  await undo();
  await expect.poll(first).toBe('Row 1');
});

test('undo restores local edits after an edit conflict is resolved with “Load theirs”', async ({ browser }) => {
  await waitForSave(page);
  const other = await browser.newPage({ reducedMotion: 'reduce' });
  const otherErrors = pageErrors(other);
  await signIn(other, running.url);
  await other.goto(page.url());
  await waitForHydration(other);
  const rename = async (on: Page, name: string) => {
    await field('hosts.0.name', on).fill(name);
    if (on === other) await waitForSave(on);
  };
  const conflict = page
    .getByRole('status')
    .or(page.getByRole('alert'))
    .filter({ hasText: /saved revision \d+ at/ });

  await rename(other, 'theirs-1');
  await rename(page, 'mine-1');
  await expect(page.getByText(new RegExp(`${owner.name} saved revision \\d+ at`))).toBeVisible();
  await page.getByRole('button', { name: 'Load theirs' }).click();
  await expect(field('hosts.0.name')).toHaveValue('theirs-1');
  await expect(conflict).toHaveCount(0);
  await undo();
  await expect(field('hosts.0.name')).toHaveValue('mine-1');
  expect((await stored()).hosts[0]?.name).toBe('mine-1');

  await reload(other);
  await expect(field('hosts.0.name', other)).toHaveValue('mine-1');
  await rename(other, 'theirs-2');
  await rename(page, 'mine-2');
  await page.getByRole('button', { name: /^Keep mine as revision \d+$/ }).click();
  expect((await stored()).hosts[0]?.name).toBe('mine-2');
  await page.getByRole('button', { name: 'Plan history' }).click();
  const history = page.getByRole('dialog', { name: 'Plan history' });
  const revisions = history.getByRole('button', { name: /^Revision \d+/ });
  await revisions.nth(1).click();
  await expect(history).toContainText('theirs-2');
  await page.keyboard.press('Escape');
  expect(otherErrors).toEqual([]);
  await other.close();
});

const away = async (stage: string) => {
  await page.getByRole('link', { name: stage, exact: true }).click();
  await expect(page.getByRole('heading', { level: 1, name: stage })).toBeVisible();
};
const back = async () => {
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await expect(field('hosts.0.name')).toBeVisible();
};

test('saves input typed just before navigation and shows it on the next page', async () => {
  await step(/^Hosts/).click();
  await waitForSave(page);
  await field('hosts.0.name').fill('last-word');
  await away('Preflight');
  await expect(page.getByRole('rowheader', { name: /^last-word/ })).toBeVisible();
  await back();
  await expect(field('hosts.0.name')).toHaveValue('last-word');
  expect((await stored()).hosts[0]?.name).toBe('last-word');
});

test('saves input typed into two fields before hydration', async ({ browser }) => {
  const slow = await browser.newPage({ storageState: await context.storageState() });
  const send = await openWithDelayedScripts(slow, page.url());
  await field('hosts.0.name', slow).fill('early-1');
  await field('hosts.1.name', slow).fill('early-2');
  send();
  await expect
    .poll(async () => (await stored()).hosts.slice(0, 2).map(({ name }) => name))
    .toEqual(['early-1', 'early-2']);
  await expect(field('hosts.0.name', slow)).toHaveValue('early-1');
  await slow.context().close();
  await reload(page);
});

test('restores and saves an edit that failed to save during navigation', async () => {
  await page.route('**/plans/**', (route) => (route.request().method() === 'POST' ? route.abort() : route.fallback()));
  await field('hosts.0.name').fill('kept-word');
  await away('Preflight');
  // Let the save attempt fail.
  await page.waitForTimeout(400);
  await page.unroute('**/plans/**');
  await back();
  await expect(field('hosts.0.name')).toHaveValue('kept-word');
  expect((await stored()).hosts[0]?.name).toBe('kept-word');
  // Ignore the errors from the deliberately aborted request.
  errors.splice(0);
});

/** Locates the finding card for a rule ID. */
function card(rule: string): Locator {
  return page.getByRole('region', { name: 'Rainbond' }).locator(':scope > *').filter({ hasText: rule }).last();
}

const drawn = (id: string): Locator => page.locator(`.react-flow__node[data-id="${id}"]`);

async function goTo(name: RegExp): Promise<void> {
  await tabTo(step(name), { back: true });
  await page.keyboard.press('Enter');
  await expect(step(name)).toHaveAttribute('aria-current', 'step');
}
