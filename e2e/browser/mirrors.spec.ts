import { expect, type Page } from '@playwright/test';
import { planFromYaml } from '../../lib/plan/document/plan-yaml';
import {
  importPlan,
  newCredential,
  openStep,
  openWithDelayedScripts,
  stubSourceSpeedTest,
  waitForHydration,
  waitForSave,
} from '../testing/journey';
import { createAxeBuilder, screenshotVariants } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests download sources for packages and images: speed test, selection and custom mirrors. */
test.describe.configure({ mode: 'serial' });

const plan = `schemaVersion: 3
name: mirrors
hosts:
  - {name: node-1, address: 10.77.2.11, roles: [control-plane, etcd, worker, gateway, build]}
entry:
  api: {kind: host}
  application: {kind: none}
artifacts: {kind: online}
`;
let running: SharedConsole;
let page: Page;
let errors: string[];

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
  await stubSourceSpeedTest(page, {
    questions: 4,
    measured: [
      { name: 'china', answered: 4, milliseconds: 412 },
      { name: 'original', answered: 3, milliseconds: 8000 },
    ],
  });
  await importPlan(page, running.url, plan);
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

/** Matches the start of the label, because an option's description may mention another option. */
const source = (name: string) =>
  page.getByRole('group', { name: 'Download sources' }).getByRole('radio', { name: new RegExp(`^${name}`) });
const addresses = (origin: string) => page.locator(`[data-path="artifacts.sources.mirrors.${origin}"]`);

async function accessible(): Promise<void> {
  const { violations } = await createAxeBuilder(page).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`)).toEqual([]);
}

/** Returns the download sources of the saved plan. */
async function stored() {
  await waitForSave(page);
  const planId = new URL(page.url()).pathname.split('/')[2];
  const response = await page.request.get(`${running.url}/api/plans/${planId}/export?format=yaml`);
  const { artifacts } = planFromYaml(await response.text()).plan ?? {};
  return artifacts?.kind === 'online' ? artifacts.sources : undefined;
}

test('measures the sources automatically and suggests the fastest without selecting it', async () => {
  await openStep(page, 'Artifacts');
  await expect(page.getByText('China is fastest from here')).toBeVisible();
  await expect(page.getByText('3 of 4 responded')).toBeVisible();
  await expect(source('Upstream sources')).toBeChecked();
  await accessible();
  await page.getByRole('button', { name: 'Use it' }).click();
  await expect(source('China')).toBeChecked();
  expect((await stored())?.mirrors['registry.k8s.io']?.at(-1)).toBe('https://registry.k8s.io');
});

test('reports the position of an error in pasted mirrors, and applies valid YAML', async () => {
  await source('Custom').click();
  await page.getByRole('button', { name: 'Paste' }).click();
  const text = page.getByLabel('Mirrors as YAML');
  await text.fill('registry.k8s.io: [https://harbor.corp.example/k8s]\ndl.k8s.io: [nexus.corp.example]\n');
  await expect(page.getByText('Line 2, column 13')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Apply', exact: true })).toBeDisabled();
  await text.fill('registry.k8s.io: [https://harbor.corp.example/k8s]\n');
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(addresses('registry.k8s.io')).toHaveValue('https://harbor.corp.example/k8s');
  await expect(addresses('docker.io')).toHaveCount(0);
});

test('flags an incomplete address but saves it across a reload', async () => {
  await page.getByLabel('Another source').fill('https://dl.k8s.io/release');
  await page.getByRole('button', { name: 'Add source' }).click();
  await expect(addresses('dl.k8s.io')).toBeFocused();
  await page.keyboard.type('nexus.corp');
  await expect(page.getByText('The address nexus.corp can’t be used')).toBeVisible();
  expect((await stored())?.mirrors['dl.k8s.io']).toEqual(['nexus.corp']);
  await screenshotVariants(page, 'mirrors', () => expect(addresses('dl.k8s.io')).toHaveValue('nexus.corp'));
  // Narrow viewports hide the save status text.
  await page.setViewportSize({ width: 1440, height: 900 });
  await addresses('dl.k8s.io').fill('https://nexus.corp.example/k8s\nhttps://dl.k8s.io');
  await expect(page.getByText('can’t be used')).toHaveCount(0);
  await expect(addresses('dl.k8s.io')).toHaveValue('https://nexus.corp.example/k8s\nhttps://dl.k8s.io');
});

test('adds a mirror login with a stored password', async () => {
  await page.getByRole('combobox', { name: 'Add a login for a server' }).click();
  await page.getByRole('option', { name: 'harbor.corp.example' }).click();
  const login = page.getByRole('listitem', { name: 'Login for harbor.corp.example' });
  await login.getByLabel('User').fill('pull');
  await newCredential(page, { name: 'harbor', password: 'pull only 7' }, login.getByRole('combobox'));
  await accessible();
  expect((await stored())?.logins).toEqual({ 'harbor.corp.example': { user: 'pull', credential: 'harbor' } });
});

test('multiline fields preserve edits made before hydration', async () => {
  await page.getByLabel('Another source').fill('docker.io');
  await page.getByRole('button', { name: 'Add source' }).click();
  await addresses('docker.io').fill('https://hub.corp.example');
  await expect.poll(async () => (await stored())?.mirrors['docker.io']).toEqual(['https://hub.corp.example']);

  const loadScripts = await openWithDelayedScripts(page, page.url());
  await addresses('dl.k8s.io').fill('https://files.corp.example');
  await addresses('docker.io').clear();
  await addresses('registry.k8s.io').press('Control+End');
  await page.keyboard.type('\nhttps://registry.k8s.io');
  loadScripts();
  await expect
    .poll(async () => (await stored())?.mirrors)
    .toEqual({
      'dl.k8s.io': ['https://files.corp.example'],
      'docker.io': [],
      'registry.k8s.io': ['https://harbor.corp.example/k8s', 'https://registry.k8s.io'],
    });
  await expect(addresses('dl.k8s.io')).toHaveValue('https://files.corp.example');
});

test('typing replaces text that was selected before hydration', async () => {
  const loadScripts = await openWithDelayedScripts(page, page.url());
  await addresses('dl.k8s.io').selectText();
  loadScripts();
  await waitForHydration(page);
  await page.keyboard.type('https://dl.k8s.io');
  await expect(addresses('dl.k8s.io')).toHaveValue('https://dl.k8s.io');
});

test('hydration preserves the cursor position in a text field', async () => {
  await expect.poll(async () => (await stored())?.mirrors['dl.k8s.io']).toEqual(['https://dl.k8s.io']);
  const loadScripts = await openWithDelayedScripts(page, page.url());
  await addresses('dl.k8s.io').press('Control+Home');
  await page.keyboard.type('https://files.');
  loadScripts();
  await waitForHydration(page);
  await page.keyboard.type('corp.example\n');
  await expect
    .poll(async () => (await stored())?.mirrors['dl.k8s.io'])
    .toEqual(['https://files.corp.example', 'https://dl.k8s.io']);
});
