import { expect, type Page, test } from '@playwright/test';
import { outageMs, startPolling } from '../bench/parts/outage';
import { receiveAlerts } from './smoke/alerts';
import { expectClosed } from './smoke/closed';
import { expectEncryptionAndAudit, expectMetrics, expectSpreadAndBudgets } from './smoke/failover';
import { expectGatewayFailover } from './smoke/gateway';
import { type Application, type Login, loginOf, registrationIsClosed, signIn } from './smoke/ready';
import {
  expectApplicationsOnPlanStorage,
  expectPinnedImages,
  expectRainbondClaims,
  lowerCpuRequests,
} from './smoke/storage';
import { type RunningConsole, startConsole } from './testing/console';
import { expectNoSecrets, startedUnits } from './testing/install-traces';
import {
  createOwner,
  field,
  install,
  openStep,
  pageErrors,
  planAddress,
  review,
  saved,
  templateForLab,
} from './testing/journey';
import { type LabFacts, lab, labName } from './testing/lab';
import { type LabUpstream, labUpstream, toUpstream } from './testing/lab-upstream';
import { picture } from './testing/looks';
import { giveAllDuties, startWriters } from './testing/lost-host';
import { expectAsModelled } from './testing/model';
import {
  applicationVip,
  bundleWithRainbond,
  choose,
  noCause,
  rainbondRuns,
  sharedClass,
  storageForRainbond,
} from './testing/rainbond';
import { askRegion } from './testing/rainbond-in-use';
import { endsWell, expectWholeLog } from './testing/run-log';
import { nothingLost } from './testing/writer';

/**
 * The main job, and CI's one cluster: the first template on three bare hosts, online, with one press of Install. Then an application is
 * deployed through Rainbond, and answers with its data after its host was killed. All is checked from outside the product.
 */
test.describe.configure({ mode: 'serial' });

/** Most sites have names of their own; the lab knows its hosts as node1 to node3. */
const names = ['web-a', 'web-b', 'db-1'];
const nodeOf = (name: string) => `node${names.indexOf(name) + 1}`;
const nodes = names.map(nodeOf);
/** Far more than an install takes: a slow machine is no fault of it. */
const mostMinutes = 30;
const word = `written-${Date.now()}`;

let facts: LabFacts;
let upstream: LabUpstream;
let running: RunningConsole;
let page: Page;
let errors: string[];
let login: Login;
let shop: Application;
/** Without a volume, so that its deployment doesn't wait for storage. */
let probe: Application;
let lostName: string;
let alerts: Awaited<ReturnType<typeof receiveAlerts>>;

test.beforeAll(async ({ browser }) => {
  await bundleWithRainbond('mysql');
  const fresh = await lab.fresh(3);
  facts = { ...fresh, hosts: fresh.hosts.map((host, index) => ({ ...host, name: names[index] ?? host.name })) };
  upstream = await labUpstream(facts);
  running = await startConsole(toUpstream);
  page = await browser.newPage();
  errors = pageErrors(page);
});
test.afterAll(() => {
  alerts?.close();
  return lab.end(running, page, upstream);
});

test('the first template takes three addresses and two free ones, and nothing blocks it', async () => {
  await createOwner(page, running.ownerLink);
  await templateForLab(page, facts, 'smoke', applicationVip(facts), upstream);
  await openStep(page, 'Rainbond');
  await field(page, 'rainbond.installVersion').fill('v6.9.3-release');
  await picture(page, 'lab-editor-rainbond-en-light');
  await openStep(page, 'Storage');
  await expect(page.getByRole('radio', { name: /^Longhorn/ })).toBeChecked();
  // Containers can't run Longhorn. A folder that all hosts share takes its place.
  await choose(page, /^Storage$/, /^Existing StorageClass/);
  await field(page, 'storage.name').fill(sharedClass);
  await saved(page);
  await expect(page.getByText(/blocking finding/)).toHaveCount(0);
});

test('one press of Install is enough, although Slipway is killed meanwhile', async () => {
  test.setTimeout((mostMinutes + 20) * 60_000);
  await review(page);
  await picture(page, 'lab-review-en-light');
  const pressed = await install(page);
  await storageForRainbond();
  await lowerCpuRequests();
  await running.kill();
  await running.restart();
  await rainbondRuns(page, mostMinutes);
  console.log(`three bare hosts and Rainbond: ${((Date.now() - pressed) / 1000).toFixed(0)} s`);
  await expectWholeLog(page);
});

test('the last page says where the console is, the login works, and strangers can’t register', async () => {
  const url = `http://${applicationVip(facts)}:7070`;
  const card = page.getByRole('region', { name: 'Rainbond console' });
  await expect(card.getByRole('link', { name: url })).toHaveAttribute('href', url);
  await picture(page, 'lab-installed-en-light');
  expect((await fetch(url)).status).toBe(200);
  login = await loginOf(page, running.url, planAddress(page).split('/').at(-1) ?? '');
  expect((await page.content()).includes(login.password)).toBe(false);
  await signIn(applicationVip(facts), login);
  expect(await registrationIsClosed(applicationVip(facts))).toBe(true);
});

test('no secret is left on the hosts or in the log', () => expectNoSecrets(page, facts, [login.password]));

test('a second install changes nothing', async () => {
  const before = await startedUnits(facts);
  await page.goto(`${planAddress(page)}/review`);
  await install(page);
  await endsWell(page, page.getByText('No changes were needed').or(page.getByText(/^Rainbond .* is running on/)));
  expect(await startedUnits(facts)).toEqual(before);
});

test('a stale gateway loses the virtual IP, is reported, and is repaired by an install', () =>
  expectGatewayFailover(page, facts));

test('the region’s API answers at the entry to the certificate of region-config, and to nobody without', async () => {
  expect(await askRegion('node1')).toEqual({
    host: applicationVip(facts),
    said: expect.stringMatching(/^HTTP\/1\.1 200/),
  });
  expect(await askRegion('node1', false)).toMatchObject({ said: '' });
});

/** `host=True` for each ready pod of a component. */
const podsOf = async (component: string, node = 'node1') =>
  (
    await lab.kubectl(
      node,
      `-n rbd-system get pods -l name=${component} -o 'jsonpath={range .items[*]}{.spec.nodeName}={.status.conditions[?(@.type=="Ready")].status} {end}'`,
    )
  )
    .trim()
    .split(' ');

test('the console runs twice, on two hosts', async () => {
  const on = await podsOf('rbd-app-ui');
  expect(on).toEqual([expect.stringMatching(/=True$/), expect.stringMatching(/=True$/)]);
  expect(new Set(on).size).toBe(2);
});

test('an application with a volume is deployed through Rainbond, and stores a word', async () => {
  const rainbond = await signIn(applicationVip(facts), login);
  shop = await rainbond.deploy('shop');
  probe = await rainbond.deploy('probe', { volume: false });
  await shop.write(word);
  expect(await shop.read()).toBe(word);
});

test('its volume is on the plan’s storage', () => expectApplicationsOnPlanStorage());

test('Rainbond’s claims are on it too', () => expectRainbondClaims());

test('platform images are pinned on every host', () => expectPinnedImages(nodes));

test('strangers and pods reach the public ports and no private one', () => expectClosed(facts, applicationVip(facts)));

test('Secrets are encrypted in etcd, and audited without their values', () => expectEncryptionAndAudit(nodes));

test('kubectl top works', () => expectMetrics(nodes));

test('replicas are spread and have disruption budgets', () => expectSpreadAndBudgets(true));

test('the cluster page finds nothing wrong', async () => {
  await page.goto(`${planAddress(page)}/cluster`);
  for (const id of ['kubernetes-api', 'etcd-quorum', 'application-entry', 'database', 'rainbond-console'])
    await expect(page.locator(`[data-capability="${id}"]`), id).toContainText('Up');
  await noCause(page);
  await picture(page, 'lab-smoke-cluster-en-light', { fullPage: true });
});

test('the application’s host is killed under writes: nothing is lost, deploying works again, and the application answers with its data', async () => {
  lostName = await lab.kubectl(
    'node1',
    `get pods -l service_alias=${shop.alias} -o 'jsonpath={.items[0].spec.nodeName}'`,
  );
  const lost = nodeOf(lostName);
  const [stays = ''] = facts.hosts.map(labName).filter((name) => name !== lost);
  // rbd-mq runs once, and every deployment needs it.
  const others = names.filter((name) => name !== lostName).join(' ');
  await lab.kubectl(stays, `cordon ${others}`);
  await lab.kubectl(stays, `-n rbd-system delete pods -l name=rbd-mq --field-selector spec.nodeName!=${lostName}`);
  await expect.poll(() => podsOf('rbd-mq', stays)).toEqual([`${lostName}=True`]);
  await lab.kubectl(stays, `uncordon ${others}`);
  await giveAllDuties(facts, lost);
  alerts = await receiveAlerts(page, running.url, planAddress(page).split('/').at(-1) ?? '');
  // The alert must not depend on an open cluster page.
  await page.goto(planAddress(page));

  const { database, api } = await startWriters(facts, stays);
  const url = `http://${applicationVip(facts)}:7070/console/config/info`;
  const polling = startPolling([{ name: 'console', url, good: (body) => body.includes('is_user_register') }], 1000);
  try {
    await lab.run('kill', lost);
    const killed = await lab.killedAt(lost);
    const since = () => `${((Date.now() - killed) / 1000).toFixed(0)} s`;
    await expect(() => probe.redeploy(30_000)).toPass({ timeout: 8 * 60_000, intervals: [2_000] });
    console.log(`a deployment was finished ${since()} after the kill`);
    await expect.poll(() => polling.samples.console?.slice(-10).every(({ good }) => good)).toBe(true);
    // The model has the addresses on the first host, in whose place the lost one was.
    await expectAsModelled(page, 'web-a', 'lost', {
      database: await nothingLost(database),
      'kubernetes-api': await nothingLost(api, 'the API'),
      'rainbond-console': outageMs((await polling.stop()).console ?? [], killed),
    });
    // Nobody acts: Kubernetes moves the only instance when its toleration ends.
    await expect.poll(() => shop.read().catch(String), { timeout: 12 * 60_000, intervals: [3_000] }).toBe(word);
    console.log(`the application answered with its data ${since()} after the kill`);
  } finally {
    await polling.stop();
  }
});

test('the killed host raised one alert, and its return one recovery message', async () => {
  test.setTimeout(15 * 60_000);
  await alerts.expectAlertAndRecovery(lostName, nodeOf(lostName));
});

test('the page threw no error of its own', () => {
  expect(errors.filter((error) => !/WebSocket|ERR_CONNECTION|Failed to fetch|net::/.test(error))).toEqual([]);
});
