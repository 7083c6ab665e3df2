import { expect, type Page } from '@playwright/test';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { type Plan, rainbondSchema } from '../../lib/plan/schema';
import { buildPlan, outside } from '../../lib/plan/testing/build-plan';
import { importPlan } from '../testing/journey';
import { createAxeBuilder, screenshotVariants } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests the review page for migrating a Rainbond console from Docker into an existing cluster. */
test.describe.configure({ mode: 'serial' });

function planOf(over: Partial<Plan>): string {
  const plan = buildPlan(['all', 'all', 'all'], {
    ...outside,
    name: 'old-cluster',
    database: { kind: 'external', host: '10.0.9.3', user: 'rainbond', credential: 'mysql-of-this-console' },
    kubernetes: {
      distribution: 'existing',
      version: 'v1.30.4',
      cni: 'existing',
      kubeconfig: 'kubeconfig-of-this-console',
      runner: 'node-1',
    },
    rainbond: { kind: '5.17', console: false },
  });
  const hosts = plan.hosts.map((host) => ({ ...host, ssh: { ...host.ssh, credential: 'ops-key-of-this-console' } }));
  return planToYaml({ ...plan, hosts, ...over });
}

let running: SharedConsole;
let page: Page;
let errors: string[];

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const main = () => page.getByRole('main');

async function openFromEditor(yaml: string): Promise<void> {
  await importPlan(page, running.url, yaml);
  const [address] = page.url().split('?');
  await page.goto(`${address}?section=rainbond`);
  await page.getByRole('link', { name: /^Already running a console in Docker/ }).click();
  await page.waitForURL(/\/console$/);
}

test('the migration shows the scripts for the selected host and requires the cluster name', async () => {
  await openFromEditor(planOf({}));
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Move the console into old-cluster');
  await expect(main()).toContainText('copied into database console at 10.0.9.3');
  await expect(main()).toContainText('Users must sign in again');
  await page.getByRole('combobox', { name: 'Host that runs the Rainbond console in Docker' }).click();
  await page.getByRole('option', { name: /^node-2/ }).click();
  await page.getByRole('textbox', { name: 'Container' }).fill('ui-of-2023');
  const ask = page.getByRole('button', { name: 'Move the console…' });
  await expect(ask).toBeDisabled();
  await page.getByRole('button', { name: 'Show what will run' }).click();
  await page.waitForURL(/host=node-2&container=ui-of-2023/);
  await expect(page.getByRole('treeitem', { name: /node-2/ }).first()).toBeVisible();
  await expect(ask).toBeEnabled();
  const { violations } = await createAxeBuilder(page).analyze();
  expect(violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id} at ${target.join(' ')}`))).toEqual([]);
  await ask.click();
  const act = page.getByRole('dialog').getByRole('button', { name: 'Move the console', exact: true });
  await expect(act).toBeDisabled();
  await page.getByRole('dialog').getByRole('textbox').fill('old-cluster');
  await expect(act).toBeEnabled();
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
});

test('rejects an invalid port, and offers a rollback', async () => {
  await page.getByRole('textbox', { name: 'Port on the entry address' }).fill('70000');
  await page.getByRole('button', { name: 'Show what will run' }).click();
  await expect(main()).toContainText('Invalid port.');
  await expect(page.getByRole('button', { name: 'Move the console…' })).toBeDisabled();
  await page.getByRole('textbox', { name: 'Port on the entry address' }).fill('7071');
  await page.getByRole('radio', { name: 'Back to Docker' }).click();
  await page.waitForURL(/to=back/);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Roll back to the old console of old-cluster');
  await expect(page.getByRole('button', { name: 'Roll back…' })).toBeEnabled();
  await page.goto(page.url().replace('to=back', 'to=move'));
  await screenshotVariants(page, 'move-console', () =>
    expect(page.getByRole('treeitem', { name: /node-2/ }).first()).toBeVisible(),
  );
});

test('refuses to migrate a Rainbond 6.8 console', async () => {
  await openFromEditor(
    planOf({
      name: 'six',
      rainbond: rainbondSchema.parse({ kind: '6.x', installVersion: 'v6.8.1-release', console: false }),
    }),
  );
  await expect(main()).toContainText('can migrate only consoles of Rainbond 5.17, or 6.9 and later');
  await expect(page.getByRole('button', { name: 'Move the console…' })).toBeDisabled();
});

test('explains that the migration requires an external database', async () => {
  await openFromEditor(planOf({ name: 'built-in', database: { kind: 'built-in' } }));
  await expect(main()).toContainText('The console can be migrated only with an external MySQL');
  await expect(page.getByRole('tree')).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Move the console…' })).toBeDisabled();
});
