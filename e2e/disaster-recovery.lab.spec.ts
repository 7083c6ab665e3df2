import { type Browser, expect, test } from '@playwright/test';
import { startTargetServer, type TargetServer } from '../lib/recovery/testing/servers';
import {
  backUp,
  deleteBackup,
  newestBackup,
  openBackups,
  platformBackups,
  replaceHosts,
  restorePlatform,
  type S3Login,
  setTarget,
  showContents,
  slipwayFromBackup,
  startBackup,
  waitForBackup,
} from './recovery/backups';
import { findDatabase, waitForFreezerState } from './recovery/database';
import { reopenPlatform, savePlatformForReuse } from './recovery/kept';
import {
  entryOf,
  firstNode,
  installPlatform,
  inVolume,
  newSlipway,
  type Platform,
  planName,
  requestApplication,
  tagImage,
  volumeListing,
} from './recovery/platform';
import { modificationTimes, planRehearsal } from './recovery/rehearsal';
import { type Application, type Login, loginOf, requestThroughGateway, signIn } from './smoke/ready';
import { planAddress } from './testing/journey';
import { lab } from './testing/lab';
import { saveScreenshot, screenshotVariants } from './testing/looks';
import { waitForMysqlGroup } from './testing/mysql';
import { startWithTypedName } from './testing/operations';
import { blockingChecks } from './testing/preflight';
import { bundleWithRainbond } from './testing/rainbond';
import { addOrder, deployReferenceApp, type ReferenceApp, readOrders, startOrdering } from './testing/reference-app';
import { expectRunSuccess, expectWholeLog, failureOf } from './testing/run-log';
import type { Writer } from './testing/writer';

/**
 * Tests application backups during writes and failures. The @loss tests then delete all hosts and Slipway's data
 * folder, and restore Rainbond with its applications and data from an S3 server using the recovery key.
 */
test.describe.configure({ mode: 'serial', timeout: 40 * 60_000 });

/** The plan URL of a cluster left running by SLIPWAY_E2E_KEEP. */
const kept = process.env.SLIPWAY_E2E_PLAN;
const word = 'before-the-backup';

type State = {
  s3: S3Login & Pick<TargetServer, 'folder'>;
  key: string;
  login: Login;
  shop: Pick<Application, 'alias' | 'host'>;
  orders: ReferenceApp;
  /** The backup taken with PostgreSQL paused, and the application's files and committed orders at its start. */
  backup: string;
  files: string;
  committed: number[];
};
/** State shared between tests. It is also saved for a reused cluster. */
let state = {} as State;
let server: TargetServer | undefined;
let platform: Platform;
let writer: Writer | undefined;
/** Whether Slipway has been replaced by a new instance that has only the plan from the backup. */
let replaced = false;

const entry = () => entryOf(platform.facts);
const kubectl = (command: string) => lab.kubectl(firstNode(platform.facts), command);
const answer = () => requestApplication(platform.facts, state.shop.host).catch(String);
const answers = (text: string) => expect.poll(answer, { timeout: 180_000, intervals: [2000] }).toBe(text);
const write = (text: string) => requestThroughGateway(entry(), state.shop.host, 'PUT', `/${text}`);
const planId = () => planAddress(platform.page).split('/').at(-1) ?? '';
const printPlan = () =>
  console.log(`SLIPWAY_E2E_PLAN=${planAddress(platform.page)} SLIPWAY_DATA=${platform.running.dataDir}`);

async function allOrders(address = entry()): Promise<number[]> {
  let ids: number[] = [];
  await expect(async () => {
    ids = await readOrders(address, state.orders);
  }).toPass({ timeout: 300_000 });
  return ids;
}
const nextOrder = async () => Math.max(0, ...(await allOrders())) + 1;

/** Commits orders until the test ends. */
async function startWrites(): Promise<Writer> {
  writer = startOrdering(entry(), state.orders, await nextOrder());
  await writer.goesOn();
  return writer;
}

async function setMethod(volume: string, data: { method: string; pauseSeconds?: number }): Promise<void> {
  const { page, running } = platform;
  const address = `${running.url}/api/v1/plans/${planId()}/backups/volumes/${volume}`;
  await expect(await page.request.put(address, { data, headers: { origin: running.url } })).toBeOK();
}

async function restoreVolume(volume: string, more = ''): Promise<void> {
  const { page } = platform;
  const part = await showContents(page, state.backup);
  const link = await part(`[data-volume="${volume}"]`)
    .getByRole('link', { name: /^Restore…/ })
    .getAttribute('href');
  await page.goto(`${platform.running.url}${link}${more}`);
  await startWithTypedName(page, 'Restore volume…', planName, 'Restore volume');
  await expectRunSuccess(page, page.getByRole('heading', { name: 'The volume is restored' }));
}

async function replaceSlipway(browser: Browser): Promise<void> {
  await platform.running.stop(platform.page);
  platform = await slipwayFromBackup(browser, platform.facts, state.s3, state.key);
  replaced = true;
  printPlan();
}

test.beforeAll(async ({ browser }) => {
  test.setTimeout(20 * 60_000);
  if (kept) {
    ({ platform, state } = await reopenPlatform<State>(browser, kept));
    return;
  }
  await bundleWithRainbond('mysql');
  server = await startTargetServer('s3');
  state.s3 = server;
  platform = await newSlipway(browser, await lab.fresh(Number(process.env.SLIPWAY_E2E_RECOVERY_HOSTS ?? 1)));
});
test.afterEach(async () => {
  if (kept || process.env.SLIPWAY_E2E_KEEP) await savePlatformForReuse(platform, state);
  const stopping = writer?.stop();
  writer = undefined;
  if (stopping) expect((await stopping).lost).toEqual([]);
});
test.afterAll(() => kept || lab.end(platform?.running, platform?.page, server));

test('the install enables daily backups and prompts for a backup target', async () => {
  test.skip(Boolean(kept));
  const { page } = platform;
  console.log(`install: ${(await installPlatform(platform).finally(printPlan)).toFixed(0)} s`);
  await expect(page.getByRole('link', { name: 'Set a backup target' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Download recovery key' })).toBeVisible();
  await saveScreenshot(page, 'lab-recovery-installed');
  await openBackups(page);
  await expect(page.getByRole('radio', { name: 'Daily' })).toBeChecked();
});

test('the reference application is deployed, and a shop with its own image and unusual files', async () => {
  test.skip(Boolean(state.orders));
  const { page, running, facts } = platform;
  state.login = await loginOf(page, running.url, planId());
  const rainbond = await signIn(entry(), state.login);
  const image = await tagImage(facts);
  [state.shop, state.orders] = await Promise.all([
    rainbond.deploy('shop', { image }),
    deployReferenceApp(rainbond, entry(), firstNode(facts)),
  ]);
  await inVolume(
    facts,
    `mkdir -p '订单 2026/empty' .hidden; head -c 20M /dev/urandom > '订单 2026/all.bin'; ln '订单 2026/all.bin' hard
ln -s /etc/passwd link; truncate -s 50M sparse; echo secret > .hidden/key; chmod 600 .hidden/key; chown -R 1234:4321 .hidden`,
  );
});

test('a backup to S3 logs no secret, and warns of the live database with a button that fixes it', async () => {
  const { page, facts } = platform;
  state.key ??= await setTarget(page, state.s3);
  const { volume } = await findDatabase(facts);
  if (kept) await setMethod(volume, { method: 'auto' });
  await startWrites();
  await backUp(page);
  await saveScreenshot(page, 'lab-recovery-backup-run');
  const log = JSON.stringify(await expectWholeLog(page));
  for (const secret of [state.key, state.s3.password, state.login.password]) expect(log.includes(secret)).toBe(false);
  const part = await showContents(page, await newestBackup(page));
  await expect(part(`[data-volume="${volume}"]`)).toHaveAttribute('data-method', 'live');
  await expect(page.getByText(/^PostgreSQL in .+ was copied while running/)).toBeVisible();
  await saveScreenshot(page, 'lab-recovery-warning');
  await page.getByRole('button', { name: 'Pause during backups' }).click();
  await expect(page.locator(`[data-claim="${volume}"]`)).toContainText('Pause');
});

test('Slipway is killed during a pause: the host thaws PostgreSQL, and the backup completes after a restart', async () => {
  const { page, running, facts } = platform;
  const database = await findDatabase(facts);
  // Allow twice the default pause, because the test machine may be busy.
  await setMethod(database.volume, { method: 'pause', pauseSeconds: 60 });
  const writes = await startWrites();
  await write(word);
  const [committed, files] = await Promise.all([allOrders(), volumeListing(facts)]);
  await Promise.all([waitForFreezerState(database, 'frozen'), startBackup(page)]);
  await running.kill();
  const killed = Date.now();
  await waitForFreezerState(database, 'thawed');
  console.log(`thawed ${Date.now() - killed} ms after the kill`);
  await writes.goesOn();
  await running.restart();
  await waitForBackup(page);
  Object.assign(state, { backup: await newestBackup(page), committed, files });
  const part = await showContents(page, state.backup);
  await expect(part(`[data-volume="${database.volume}"]`)).toHaveAttribute('data-method', 'paused');
  await expect(page.locator(`[data-claim="${database.volume}"]`)).toContainText('Copied while paused');
  await expect(page.getByText(/was copied while running/)).toHaveCount(0);
  expect(await findDatabase(facts)).toEqual(database);
  await page.getByRole('button', { name: 'Check now' }).click();
  await expect(page.getByText('no damage was found')).toBeVisible({ timeout: 600_000 });
});

test('the database is restored into a new claim while the application runs', async () => {
  const { facts } = platform;
  const database = await findDatabase(facts);
  const writes = await startWrites();
  const claim = `rehearsal-${Date.now()}`;
  await restoreVolume(database.volume, `&destination=new&newClaim=${claim}`);
  const owner = await inVolume(facts, 'stat -c %u global/pg_control', `--field-selector metadata.name=${claim}`);
  expect(owner.trim()).toBe('999');
  await writes.goesOn();
  expect(await findDatabase(facts)).toEqual(database);
  await kubectl(`delete pvc ${claim}`);
});

test('restores one volume in place, then rolls back to the previous data', async () => {
  const { page, facts } = platform;
  await write('later');
  await inVolume(facts, 'rm -rf .hidden; touch new');
  const later = await volumeListing(facts);
  const claim = await kubectl(`get pvc -l service_alias=${state.shop.alias} -o 'jsonpath={.items[0].metadata.name}'`);
  await restoreVolume(`default/${claim}`);
  await answers(word);
  expect(await volumeListing(facts)).toBe(state.files);

  await page.goto(`${planAddress(page)}/operations/finish-volume-restore?keep=previous`);
  await saveScreenshot(page, 'lab-recovery-finish');
  await startWithTypedName(page, 'Finish restore…', planName, 'Roll back volume');
  await expectRunSuccess(page, page.getByText('The volume restore is finished'));
  await answers('later');
  expect(await volumeListing(facts)).toBe(later);
  expect(await kubectl('get pvc -l slipway.io/kept-copy -o name')).toBe('');
});

test('snapshots are retrieved from the target, and MySQL is restored into the running cluster', async () => {
  const { page, running } = platform;
  await (await signIn(entry(), state.login)).createApplication('later');
  const part = await showContents(page, state.backup);
  for (const row of [part('[data-kind="etcd"]'), part('[data-kind="mysql"]')]) {
    const download = async () => {
      const link = await row.getByRole('link', { name: /^Download/ }).getAttribute('href');
      return (await page.request.get(`${running.url}${link}`, { failOnStatusCode: true })).body();
    };
    const original = await download();
    await row.getByRole('button', { name: /^Delete the snapshot/ }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete snapshot' }).click();
    await row.getByRole('button', { name: /^Retrieve/ }).click();
    expect((await download()).equals(original)).toBe(true);
  }
  await part('[data-kind="mysql"]')
    .getByRole('link', { name: /^Restore…/ })
    .click();
  await startWithTypedName(page, 'Restore MySQL…', planName, `Restore ${planName}`);
  await expectRunSuccess(page, page.getByText('MySQL restored from the backup'));
  await expect(async () => {
    const names = await (await signIn(entry(), state.login)).applications();
    expect([names.includes('orders'), names.includes('later')]).toEqual([true, false]);
  }).toPass({ timeout: 300_000 });
});

test('a rehearsal restores the applications on a spare host, and changes neither production nor its target', async () => {
  const { page, facts } = platform;
  test.skip(facts.hosts.length > 1, 'six hosts overload the test machine');
  const production = planAddress(page);
  const database = await findDatabase(facts);
  const target = await modificationTimes(state.s3.folder);
  const writes = await startWrites();
  const [spare, name] = ['node3', `${planName}-rehearsal`];
  const rehearsal = await planRehearsal(platform, state.key, spare);
  await restorePlatform(rehearsal, undefined, state.backup, name);
  await saveScreenshot(page, 'lab-recovery-rehearsed');
  const copy = entryOf(rehearsal.facts);
  expect(await allOrders(copy)).toEqual(expect.arrayContaining(state.committed));
  expect(await volumeListing(rehearsal.facts)).toBe(state.files);

  await addOrder(copy, state.orders, 1_000_000);
  expect(await allOrders()).not.toContain(1_000_000);
  const workloads = await kubectl('get deployments -o name');
  await (await signIn(copy, state.login)).deploy('trial', { volume: false });
  expect(await kubectl('get deployments -o name')).toBe(workloads);
  const web = (await lab.kubectl(spare, `get deployments -l ${state.orders.web} -o name`)).trim();
  const requestFromPod = (address: string) =>
    lab.kubectl(spare, `exec ${web} -- busybox wget -qO- --header 'Host: ${state.orders.host}' http://${address}/`);
  expect(await requestFromPod(copy)).toContain('Reference application');
  await expect(requestFromPod(entry())).rejects.toThrow('No route to host');

  await openBackups(page);
  await expect(page.getByText('This cluster is a rehearsal').first()).toBeVisible();
  await saveScreenshot(page, 'lab-recovery-rehearsal-tab');
  await page.goto(`${planAddress(page)}/operations/reset`);
  await startWithTypedName(page, 'Reset hosts…', name, `Delete cluster ${name}`);
  await expectRunSuccess(page, page.getByText('The hosts are reset'));
  expect(await lab.ssh(spare, 'ip rule show')).not.toContain('prohibit');
  await lab.run('down', spare);

  expect(await modificationTimes(state.s3.folder)).toEqual(target);
  await writes.goesOn();
  expect(await findDatabase(facts)).toEqual(database);
  await page.goto(production);
});

// This backup test runs last, so that no other test has to wait for the host to restart.
test('with a host off, the rest is saved as a partial backup, which can be deleted', async () => {
  const { page, facts } = platform;
  test.skip(facts.hosts.length === 1);
  await waitForMysqlGroup(facts);
  const { node, volume } = await findDatabase(facts);
  const lost = node === 'node3' ? 2 : 3;
  await lab.run('kill', `node${lost}`);
  try {
    await expect.poll(() => lab.nodes().catch(() => []), { timeout: 300_000 }).toContain(`node-${lost} NotReady`);
    await startBackup(page);
    await waitForBackup(page, 'partial');
    const partial = await newestBackup(page);
    const part = await showContents(page, partial);
    await expect(platformBackups(page).first()).toContainText('Partial');
    await expect(part('').getByRole('list')).toContainText(`node-${lost}`);
    for (const saved of ['[data-kind="etcd"]', '[data-kind="mysql"]', `[data-volume="${volume}"]`])
      await expect(part(saved)).toContainText('Backup target');
    await screenshotVariants(page, 'lab-recovery-tab', () =>
      platformBackups(page).first().locator('[aria-expanded]').click(),
    );
    // The later platform restore verifies that this deletion preserves data shared between backups.
    await deleteBackup(page, partial);
  } finally {
    await lab.run('start', `node${lost}`);
  }
});

test.describe('after losing all hosts and Slipway’s data', { tag: '@loss' }, () => {
  test('a new Slipway refuses to restore while the old cluster is reachable', async ({ browser }) => {
    await replaceSlipway(browser);
    const { page } = platform;
    await page.goto(`${planAddress(page)}/review`);
    await expect(page.getByText(/The old cluster still answers at/)).toBeVisible();
    await expect(page.getByRole('button', { name: 'Restore platform…' })).toBeDisabled();
  });

  test('the platform is restored on new hosts, although Slipway is killed while it loads the data', async ({
    browser,
  }) => {
    if (!replaced) await replaceSlipway(browser);
    await replaceHosts(platform);
    const { page, running, facts } = platform;
    await page.goto(`${planAddress(page)}/review`);
    await saveScreenshot(page, 'lab-recovery-review');
    const seconds = await restorePlatform(
      platform,
      async () => {
        const loading = () =>
          lab
            .kubectl(firstNode(facts), 'get events --field-selector reason=Scheduled -o name | grep slipway-volume-')
            .catch(() => '');
        const loadsOrFailed = async () => (await loading()) !== '' || failureOf(page).isVisible();
        await expect.poll(loadsOrFailed, { timeout: 20 * 60_000, intervals: [3000] }).toBe(true);
        await running.kill();
        await running.restart();
      },
      state.backup,
    );
    console.log(`restore: ${seconds.toFixed(0)} s`);
    await saveScreenshot(page, 'lab-recovery-restored');
  });

  test('the application serves the same data at its domain, from a newly pulled image', async () => {
    const { facts } = platform;
    await answers(word);
    expect(await volumeListing(facts)).toBe(state.files);
    const events = await lab.kubectl(firstNode(facts), 'get events --field-selector reason=Pulled');
    // The real Rainbond builder retags the image.
    const image = await lab.kubectl(
      firstNode(facts),
      `get deployments -l service_alias=${state.shop.alias} -o 'jsonpath={.items[0].spec.template.spec.containers[0].image}'`,
    );
    expect(image).toMatch(/^goodrain\.me\//);
    expect(events).toContain(`Successfully pulled image "${image}"`);
  });

  test('PostgreSQL starts from the restored registry and volume, has every order, and commits another', async () => {
    expect(await allOrders()).toEqual(expect.arrayContaining(state.committed));
    await addOrder(entry(), state.orders, await nextOrder());
  });

  test('the old login works, Rainbond knows the applications, and deploys another', async () => {
    const { page, running, facts } = platform;
    const shown = await loginOf(page, running.url, planId());
    expect(shown.password === state.login.password).toBe(true);
    const rainbond = await signIn(entryOf(facts), state.login);
    expect(await rainbond.applications()).toEqual(expect.arrayContaining(['shop', 'orders']));
    await rainbond.deploy('second', { volume: false });
  });

  test('the restored cluster is backed up to the same target, beside the old backup', async () => {
    const { page } = platform;
    await backUp(page);
    await openBackups(page);
    await expect(platformBackups(page).first()).toContainText('This cluster');
    await expect(page.locator(`[data-backup="${state.backup}"]`)).toContainText('Earlier or other cluster');
    await expect(page.getByRole('radio', { name: 'Daily' }).last()).toBeChecked();
  });

  test('preflight of the running platform blocks nothing, so its plan can be applied again', async () => {
    expect(await blockingChecks(platform.page)).toEqual([]);
  });
});
