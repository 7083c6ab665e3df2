import { expect, type Page } from '@playwright/test';
import { importPlan, openStep, reload, waitForSave } from '../testing/journey';
import { createAxeBuilder } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests selecting, validating and reviewing the source of the Rainbond Helm chart. */
test.describe.configure({ mode: 'serial' });

const plan = `schemaVersion: 3
name: charts
hosts:
  - {name: node-1, address: 10.77.2.11, roles: [control-plane, etcd, worker, gateway, build]}
entry:
  api: {kind: host}
  application: {kind: none}
rainbond: {kind: 6.x}
`;
let running: SharedConsole;
let page: Page;
let errors: string[];
let planAddress = '';

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
  await importPlan(page, running.url, plan);
  planAddress = page.url().split('?')[0] ?? '';
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const url = () => page.getByLabel('Helm repository', { exact: true });
async function accessible(): Promise<void> {
  const { violations } = await createAxeBuilder(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([]);
}
const inLanguage = (language: 'en' | 'zh') =>
  page.context().addCookies([{ name: 'slipway-language', value: language, url: running.url }]);

test('an older plan uses the bundled chart and can switch to a Helm repository', async () => {
  await openStep(page, 'Rainbond');
  const origin = page.getByRole('radiogroup', { name: 'Chart', exact: true });
  await expect(origin.getByRole('radio', { name: 'From the bundle' })).toBeChecked();
  await expect(url()).toHaveCount(0);
  await origin.getByRole('radio', { name: 'From a Helm repository' }).click();
  await expect(url()).toHaveAttribute('placeholder', 'https://chart.rainbond.com');
});

test('reports invalid and unencrypted repository URLs', async () => {
  await url().fill('mirror.corp.example/charts');
  await expect(page.getByText('Enter a URL that begins with https://').first()).toBeVisible();
  await url().fill('http://mirror.corp.example/charts');
  await expect(page.getByText('Rainbond’s chart is transferred unencrypted').first()).toBeVisible();
  await url().fill('https://mirror.corp.example/charts');
  await expect(page.getByText('Rainbond’s chart is transferred unencrypted')).toHaveCount(0);
  await accessible();
  await waitForSave(page);
});

test('the review shows the chart source in both languages', async () => {
  await page.goto(`${planAddress}/review`);
  await expect(
    page.getByRole('main').getByText('Rainbond’s chart: rainbond 6.9.3, from https://mirror.corp.example/charts'),
  ).toBeVisible();
  await accessible();
  await inLanguage('zh');
  await reload(page);
  await expect(
    page.getByRole('main').getByText('Rainbond chart：rainbond 6.9.3，来自 https://mirror.corp.example/charts'),
  ).toBeVisible();
  await page.goto(`${planAddress}?section=rainbond`);
  await expect(page.getByRole('radiogroup', { name: 'Chart 来源' })).toBeVisible();
  await accessible();
});
