import path from 'node:path';
import { expect, test } from '@playwright/test';
import { applyLabInstallSetup, entryOf, newSlipway, type Platform, planName } from './recovery/platform';
import { loginOf, signIn } from './smoke/ready';
import {
  acceptRisk,
  field,
  install,
  openStep,
  planAddress,
  review,
  templateForLab,
  waitForSave,
} from './testing/journey';
import { lab } from './testing/lab';
import { bundleWithRainbond, choose, sharedClass, waitForRainbondInstall } from './testing/rainbond';

/** Installs the Rainbond template for one or six hosts, from the first page to a login. */
const hosts = Number(process.env.SLIPWAY_E2E_TEMPLATE_HOSTS);
test.describe.configure({ mode: 'serial', timeout: 60 * 60_000 });
test.skip(!hosts, 'runs as a scenario: see e2e/scenarios.ts');

let platform: Platform;

test.beforeAll(async ({ browser }) => {
  await bundleWithRainbond('mysql');
  platform = await newSlipway(browser, await lab.fresh(hosts));
});
test.afterAll(() => lab.end(platform?.running, platform?.page));

test('the first page creates a plan without blocking findings', async () => {
  const { page, facts } = platform;
  await templateForLab(page, facts, planName, entryOf(facts));
  await openStep(page, 'Rainbond');
  await field(page, 'rainbond.installVersion').fill('v6.9.3-release');
  if (hosts === 1) {
    // If the Helm values mention `resources`, insufficient CPU becomes a risk that the user can accept.
    await field(page, 'rainbond.values').fill('# The lab lowers resources.');
    await waitForSave(page);
    await openStep(page, 'Hosts');
    if (Number(await lab.ssh('node1', 'nproc')) === 2)
      await acceptRisk(page, 'Not enough CPU for Kubernetes and Rainbond', 'The lab lowers the CPU requests');
  } else {
    await openStep(page, 'Storage');
    await expect(page.getByRole('radio', { name: /^Longhorn/ })).toBeChecked();
    // The repository lacks Longhorn's images, so use a folder shared by all hosts.
    await choose(page, /^Storage$/, /^Existing StorageClass/);
    await field(page, 'storage.name').fill(sharedClass);
  }
  await waitForSave(page);
  await expect(page.getByText(/blocking finding/)).toHaveCount(0);
});

test('one press of Install sets up Kubernetes and Rainbond', async () => {
  await review(platform.page);
  await install(platform.page);
  await applyLabInstallSetup(platform);
  await waitForRainbondInstall(platform.page, 40);
  expect((await lab.kubectl('node1', 'get nodes --no-headers')).match(/ Ready /g)).toHaveLength(hosts);
});

test('the administrator signs in and deploys an application with a volume', async () => {
  const { page, facts, running } = platform;
  const login = await loginOf(page, running.url, path.basename(planAddress(page)));
  expect(new URL(login.url).host).toBe(`${entryOf(facts)}:7070`);
  const shop = await (await signIn(entryOf(facts), login)).deploy('shop');
  await shop.write('first');
  expect(await shop.read()).toBe('first');
});
