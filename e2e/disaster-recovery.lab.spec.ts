import { expect, test } from '@playwright/test';
import { startTargetServer, type TargetServer } from '../lib/recovery/testing/servers';
import { backUp, openBackups, replaceHosts, restorePlatform, setTarget, slipwayFromBackup } from './recovery/backups';
import {
  askApplication,
  entryOf,
  firstNode,
  installPlatform,
  inVolume,
  newSlipway,
  type Platform,
  planName,
  tagImage,
  volumeListing,
} from './recovery/platform';
import { type Application, type Login, loginOf, signIn } from './smoke/ready';
import { planAddress } from './testing/journey';
import { lab } from './testing/lab';
import { picture, picturesOf } from './testing/looks';
import { startTyped } from './testing/operations';
import { blockingChecks } from './testing/preflight';
import { bundleWithRainbond } from './testing/rainbond';
import { addOrder, deployReferenceApp, expectOrders, type ReferenceApp } from './testing/reference-app';
import { endsWell, expectWholeLog, failureOf } from './testing/run-log';

/** All hosts and Slipway's data folder are deleted. An S3 server and the recovery key bring back Rainbond with its applications and data. */
test.describe.configure({ mode: 'serial', timeout: 40 * 60_000 });

const hosts = Number(process.env.SLIPWAY_E2E_RECOVERY_HOSTS ?? 1);
const word = `written-${Date.now()}`;
const orderIds = Array.from({ length: 20 }, (_, id) => id);

let s3: TargetServer;
let platform: Platform;
let login: Login;
let shop: Application;
let orders: ReferenceApp;
let key: string;
let files: string;

const answer = () => askApplication(platform.facts, shop.host).catch(String);
const answers = (text: string) => expect.poll(answer, { timeout: 180_000, intervals: [2000] }).toBe(text);
const planId = () => planAddress(platform.page).split('/').at(-1) ?? '';

test.beforeAll(async ({ browser }) => {
  test.setTimeout(20 * 60_000);
  await bundleWithRainbond('mysql');
  s3 = await startTargetServer('s3');
  platform = await newSlipway(browser, await lab.fresh(hosts));
});
test.afterAll(() => lab.end(platform?.running, platform?.page, s3));

test('the install ends by asking for a target, and backs up daily meanwhile', async () => {
  const { page } = platform;
  console.log(`install: ${(await installPlatform(platform)).toFixed(0)} s`);
  await expect(page.getByRole('link', { name: 'Set a backup target' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Download recovery key' })).toBeVisible();
  await picture(page, 'lab-recovery-installed');
  await openBackups(page);
  await expect(page.getByRole('radio', { name: 'Daily' })).toBeChecked();
});

test('an application gets an image of its own, and files', async () => {
  const { page, running, facts } = platform;
  login = await loginOf(page, running.url, planId());
  shop = await (await signIn(entryOf(facts), login)).deploy('shop', { image: await tagImage(facts) });
  await shop.write(word);
  await inVolume(
    facts,
    `mkdir -p '订单 2026/empty' .hidden; head -c 20M /dev/urandom > '订单 2026/all.bin'; ln '订单 2026/all.bin' hard
ln -s /etc/passwd link; truncate -s 50M sparse; echo secret > .hidden/key; chmod 600 .hidden/key; chown -R 1234:4321 .hidden`,
  );
  files = await volumeListing(facts);
});

test('the reference application commits orders, and is idle from then on', async () => {
  const { facts } = platform;
  const entry = entryOf(facts);
  orders = await deployReferenceApp(await signIn(entry, login), entry, firstNode(facts));
  for (const id of orderIds) await addOrder(entry, orders, id);
});

test('one backup goes to S3, and no secret into its log', async () => {
  const { page } = platform;
  key = await setTarget(page, s3);
  await backUp(page);
  await picture(page, 'lab-recovery-backup-run');
  const log = JSON.stringify(await expectWholeLog(page));
  for (const secret of [key, s3.password, login.password]) expect(log.includes(secret)).toBe(false);
  await openBackups(page);
  await expect(page.locator('[data-backup]')).toHaveCount(1);
  await page.getByRole('button', { name: 'Check now' }).click();
  await expect(page.getByText('all data was read and is intact')).toBeVisible({ timeout: 180_000 });
  await picturesOf(page, 'lab-recovery-tab', () => expect(page.locator('[data-backup]')).toBeVisible());
});

test('one volume is restored alone, and rolled back to the data that were kept', async () => {
  const { page, facts } = platform;
  await shop.write('later');
  await inVolume(facts, 'rm -r .hidden; touch new');
  const later = await volumeListing(facts);
  await page.getByRole('link', { name: /^Restore a volume…/ }).click();
  await page.waitForURL(/restore-volume\?backup=/);
  const claim = await lab.kubectl(
    firstNode(facts),
    `get pvc -l service_alias=${shop.alias} -o 'jsonpath={.items[0].metadata.name}'`,
  );
  await page.goto(`${page.url()}&volume=default/${claim}`);
  await startTyped(page, 'Restore volume…', planName, 'Restore volume');
  await endsWell(page, page.getByText('The volume is restored'));
  await answers(word);
  expect(await volumeListing(facts)).toBe(files);

  await page.goto(`${planAddress(page)}/operations/finish-volume-restore?keep=previous`);
  await picture(page, 'lab-recovery-finish');
  await startTyped(page, 'Finish restore…', planName, 'Roll back volume');
  await endsWell(page, page.getByText('The volume restore is finished'));
  await answers('later');
  expect(await volumeListing(facts)).toBe(later);
  expect(await lab.kubectl(firstNode(facts), 'get pvc -l slipway.io/kept-copy -o name')).toBe('');
});

test('a new Slipway refuses to restore while the old cluster answers', async ({ browser }) => {
  await platform.running.stop(platform.page);
  platform = await slipwayFromBackup(browser, platform.facts, s3, key);
  const { page } = platform;
  await page.goto(`${planAddress(page)}/review`);
  await expect(page.getByText(/The old cluster still answers at/)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Restore platform…' })).toBeDisabled();
});

test('the platform is restored on new hosts, although Slipway is killed while it loads the data', async () => {
  await replaceHosts(platform);
  const { page, running, facts } = platform;
  await page.goto(`${planAddress(page)}/review`);
  await picture(page, 'lab-recovery-review');
  const seconds = await restorePlatform(platform, async () => {
    const loading = () =>
      lab
        .kubectl(firstNode(facts), 'get events --field-selector reason=Scheduled -o name | grep slipway-volume-')
        .catch(() => '');
    const loadsOrFailed = async () => (await loading()) !== '' || failureOf(page).isVisible();
    await expect.poll(loadsOrFailed, { timeout: 20 * 60_000, intervals: [3000] }).toBe(true);
    await running.kill();
    await running.restart();
  });
  console.log(`restore: ${seconds.toFixed(0)} s`);
  await picture(page, 'lab-recovery-restored');
});

test('the application answers at its name with the same bytes, from an image that was pulled anew', async () => {
  const { facts } = platform;
  await answers(word);
  expect(await volumeListing(facts)).toBe(files);
  const events = await lab.kubectl(firstNode(facts), 'get events --field-selector reason=Pulled');
  // The real builder copies the image to a name of its own.
  const image = await lab.kubectl(
    firstNode(facts),
    `get deployments -l service_alias=${shop.alias} -o 'jsonpath={.items[0].spec.template.spec.containers[0].image}'`,
  );
  expect(image).toMatch(/^goodrain\.me\//);
  expect(events).toContain(`Successfully pulled image "${image}"`);
});

test('PostgreSQL starts from the restored registry and volume, has every order, and commits another', async () => {
  const entry = entryOf(platform.facts);
  await expectOrders(entry, orders, orderIds);
  await addOrder(entry, orders, orderIds.length);
});

test('the old login works, Rainbond knows the applications, and deploys another', async () => {
  const { page, running, facts } = platform;
  const shown = await loginOf(page, running.url, planId());
  expect(shown.password === login.password).toBe(true);
  const rainbond = await signIn(entryOf(facts), login);
  expect(await rainbond.applications()).toEqual(expect.arrayContaining(['shop', 'orders']));
  await rainbond.deploy('second', { volume: false });
});

test('the restored cluster is backed up to the same target, beside the old backup', async () => {
  const { page } = platform;
  await backUp(page);
  await openBackups(page);
  await expect(page.locator('[data-backup]')).toHaveCount(2);
  await expect(page.getByRole('radio', { name: 'Daily' }).last()).toBeChecked();
});

test('preflight of the running platform blocks nothing, so its plan can be applied again', async () => {
  expect(await blockingChecks(platform.page)).toEqual([]);
});
