import { expect, type Page, test } from '@playwright/test';
import { outageMs, type Polling, slowestRequestMs, startPolling } from '../bench/parts/outage';
import { expectPasswordIsTested, expectRevocableKubeconfig } from './smoke/access';
import { receiveAlerts } from './smoke/alerts';
import { expectDatabaseProcess, expectPlanToleration } from './smoke/applications';
import { expectPrivatePortsClosed } from './smoke/closed';
import { expectConsoleHttps, expectWebhooks } from './smoke/console-https';
import { expectDockerfileBuild } from './smoke/dockerfile-build';
import { expectEncryptionAndAudit, expectMetrics, expectSpreadAndBudgets } from './smoke/failover';
import { expectGatewayFailover } from './smoke/gateway';
import { deployNotes, expectNotesOn, expectNotesUnschedulable, removeNotes } from './smoke/local-volume';
import { expectVolumePreparation } from './smoke/new-volumes';
import { recordPredictions } from './smoke/predictions';
import { expectFlushRestored, expectStoppedFirewallShown } from './smoke/protection';
import { type Application, type Login, loginOf, registrationIsClosed, signIn } from './smoke/ready';
import {
  expectApplicationsOnPlanStorage,
  expectPinnedImages,
  expectRainbondClaims,
  lowerCpuRequests,
} from './smoke/storage';
import { confirmHostOff, expectBackInService, expectRefusedWhileRunning } from './testing/confirm-host-off';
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
  signIn as signInToSlipway,
  templateForLab,
  waitForSave,
} from './testing/journey';
import { type LabFacts, lab } from './testing/lab';
import { type LabUpstream, labUpstream, upstreamNoProxyEnv } from './testing/lab-upstream';
import { saveScreenshot } from './testing/looks';
import { moveVipsAndPrimaryTo, startWriters } from './testing/lost-host';
import { expectAsModelled, exportedPlan } from './testing/model';
import { livePods, placeOnePod } from './testing/placement';
import {
  applicationVip,
  bundleWithRainbond,
  choose,
  expectNoDiagnoses,
  realRainbond,
  sharedClass,
  storageForRainbond,
  waitForRainbondInstall,
  waitForRecovery,
} from './testing/rainbond';
import { requestRegionHealth } from './testing/rainbond-in-use';
import {
  databasePod,
  defaultConnectMs,
  deployReferenceApp,
  longTimeoutPollTarget,
  type ReferenceApp,
  startOrdering,
} from './testing/reference-app';
import { expectRunSuccess, expectWholeLog } from './testing/run-log';
import { expectNoLostWrites, type Writer } from './testing/writer';

/**
 * The main end-to-end test, and the only cluster in CI. Installs the three-host Rainbond template online, deploys the
 * reference application through Rainbond, and kills PostgreSQL's host during writes. Results are verified independently
 * of Slipway. On a reused cluster, `-g @failover` selects the host failure and the deployments that it needs.
 */
test.describe.configure({ mode: 'serial' });

/** Custom host names, as most sites use. The lab calls these hosts node1 to node3. */
const names = ['web-a', 'web-b', 'db-1'];
const nodeOf = (name: string) => `node${names.indexOf(name) + 1}`;
const nodes = names.map(nodeOf);
/** Generous, so that a slow machine doesn't fail the test. */
const mostMinutes = 30;
const word = `written-${Date.now()}`;
/** The plan URL of a cluster left running by SLIPWAY_E2E_KEEP. If set, the install tests are skipped. */
const kept = process.env.SLIPWAY_E2E_PLAN;
const installTest = kept ? test.skip : test;

let facts: LabFacts;
let upstream: LabUpstream;
let running: RunningConsole;
let page: Page;
let errors: string[];
let login: Login;
let shop: Application;
/** An application without a volume, so that deploying it doesn't depend on storage. */
let probe: Application;
let orders: ReferenceApp;
let ordering: Writer;
let polling: Polling;
let lostName: string;
/** The lab name of a host that stays up during the failover test. */
let stays: string;
let killed: number;
let predictions: Awaited<ReturnType<typeof recordPredictions>>;
let survivingWebPod: string | undefined;
let alerts: Awaited<ReturnType<typeof receiveAlerts>>;

const slipwayUrl = () => new URL(page.url()).origin;
const planId = () => planAddress(page).split('/').at(-1) ?? '';
const since = (start: number) => `${((Date.now() - start) / 1000).toFixed(0)} s`;

test.beforeAll(async ({ browser }) => {
  if (!kept) {
    await bundleWithRainbond('mysql');
    await lab.run('reference-app');
  }
  const found = await (kept ? lab.facts(3) : lab.fresh(3));
  facts = { ...found, hosts: found.hosts.map((host, index) => ({ ...host, name: names[index] ?? host.name })) };
  page = await browser.newPage();
  errors = pageErrors(page);
  if (kept) {
    await signInToSlipway(page, new URL(kept).origin);
    await page.goto(kept);
    login = await loginOf(page, slipwayUrl(), planId());
    return;
  }
  upstream = await labUpstream(facts);
  running = await startConsole(upstreamNoProxyEnv);
});
test.afterAll(async () => {
  try {
    await polling?.stop();
    await alerts?.close();
  } finally {
    if (!kept) await lab.end(running, page, upstream);
  }
});

installTest('creates a plan from the template with three hosts, two VIPs and no blocking findings', async () => {
  await createOwner(page, running.ownerLink);
  await templateForLab(page, facts, 'smoke', applicationVip(facts), upstream);
  await openStep(page, 'Rainbond');
  await field(page, 'rainbond.installVersion').fill('v6.9.3-release');
  await saveScreenshot(page, 'lab-editor-rainbond-en-light');
  await openStep(page, 'Storage');
  await expect(page.getByRole('radio', { name: /^Longhorn/ })).toBeChecked();
  // CI lacks Longhorn's images, so use a folder shared by all hosts.
  await choose(page, /^Storage$/, /^Existing StorageClass/);
  await field(page, 'storage.name').fill(sharedClass);
  await waitForSave(page);
  await expect(page.getByText(/blocking finding/)).toHaveCount(0);
  console.log(`SLIPWAY_E2E_PLAN=${planAddress(page)} SLIPWAY_DATA=${running.dataDir}`);
});

installTest('the install completes unattended even if Slipway is killed', async () => {
  test.setTimeout((mostMinutes + 20) * 60_000);
  await review(page);
  await saveScreenshot(page, 'lab-review-en-light');
  const pressed = await install(page);
  await storageForRainbond();
  await lowerCpuRequests();
  await running.kill();
  await running.restart();
  await waitForRainbondInstall(page, mostMinutes);
  console.log(`three bare hosts and Rainbond: ${since(pressed)}`);
  await expectWholeLog(page);
});

installTest('the run page links to the Rainbond console, login works and registration is closed', async () => {
  const url = `http://${applicationVip(facts)}:7070`;
  const card = page.getByRole('region', { name: 'Rainbond console' });
  await expect(card.getByRole('link', { name: url })).toHaveAttribute('href', url);
  await saveScreenshot(page, 'lab-installed-en-light');
  expect((await fetch(url)).status).toBe(200);
  login = await loginOf(page, running.url, planId());
  expect((await page.content()).includes(login.password)).toBe(false);
  await signIn(applicationVip(facts), login);
  expect(await registrationIsClosed(applicationVip(facts))).toBe(true);
});

installTest('no secret is left on the hosts or in the log', () => expectNoSecrets(page, facts, [login.password]));

installTest('a second install changes nothing', async () => {
  const before = await startedUnits(facts);
  await page.goto(`${planAddress(page)}/review`);
  await install(page);
  await expectRunSuccess(
    page,
    page.getByText('No changes were needed').or(page.getByText(/^Rainbond .* is running on/)),
  );
  expect(await startedUnits(facts)).toEqual(before);
});

installTest('a stale gateway loses the virtual IP, is reported, and is repaired by an install', () =>
  expectGatewayFailover(page, facts),
);

test('the region API requires the client certificate from region-config', async () => {
  expect(await requestRegionHealth('node1')).toEqual({
    host: applicationVip(facts),
    said: expect.stringMatching(/^HTTP\/1\.1 200/),
  });
  expect(await requestRegionHealth('node1', false)).toMatchObject({ said: '' });
});

test('the Rainbond console has two replicas on different hosts', async () => {
  const pods = await livePods('node1', 'name=rbd-app-ui', 'rbd-system');
  expect(pods.map(({ ready }) => ready)).toEqual([true, true]);
  expect(new Set(pods.map(({ host }) => host)).size).toBe(2);
});

test('an application deployed through Rainbond writes to its volume @failover', async () => {
  const rainbond = await signIn(applicationVip(facts), login);
  shop = await rainbond.deploy('shop');
  probe = await rainbond.deploy('probe', { volume: false });
  await shop.write(word);
  expect(await shop.read()).toBe(word);
});

test('the reference application is deployed through Rainbond, and PostgreSQL starts on a new volume @failover', async () => {
  const began = Date.now();
  orders = await deployReferenceApp(await signIn(applicationVip(facts), login), applicationVip(facts));
  console.log(`the reference application was pushed and deployed in ${since(began)}`);
});

test('PostgreSQL runs as a non-root user with a high open file limit', () => expectDatabaseProcess());

test('applications get the plan’s toleration', async () =>
  expectPlanToleration((await exportedPlan(page)).kubernetes.applicationFailoverSeconds));

test('application volumes use the plan’s storage', () => expectApplicationsOnPlanStorage());

test('pods with volumes get the init container that prepares them', () => expectVolumePreparation());

test('Rainbond’s PVCs use the plan’s storage', () => expectRainbondClaims());

test('platform images are pinned on every host', () => expectPinnedImages(nodes));

test('flushed firewall and NetworkPolicy rules are restored', () => expectFlushRestored('node2', 'web-b'));

test('external clients and pods can reach only public ports', () =>
  expectPrivatePortsClosed(facts, applicationVip(facts)));

test('the cluster page shows a stopped firewall', () => expectStoppedFirewallShown(page, 'node3', 'db-1'));

test('the console’s HTTPS route admits an admin network and no pod', () => expectConsoleHttps(page, facts));

test('rerunning the install restarted the firewall', async () => {
  expect((await lab.ssh('node3', 'systemctl is-active slipway-firewall')).trim()).toBe('active');
});

test('a Git server on the cluster reaches the console’s webhooks and no other path', () => expectWebhooks(facts));

test('Secrets are encrypted in etcd, and audited without their values', () => expectEncryptionAndAudit(nodes));

test('kubectl top works', () => expectMetrics(nodes));

test('replicas are spread and have disruption budgets', () => expectSpreadAndBudgets(true));

test('the cluster page reports no problems', async () => {
  await page.goto(`${planAddress(page)}/cluster`);
  for (const id of ['kubernetes-api', 'etcd-quorum', 'application-entry', 'database', 'rainbond-console'])
    await expect(page.locator(`[data-capability="${id}"]`), id).toContainText('Up');
  await expectNoDiagnoses(page);
  await saveScreenshot(page, 'lab-smoke-cluster-en-light', { fullPage: true });
});

test('an operator’s kubeconfig works until they are demoted', async ({ browser }) => {
  const plan = planAddress(page);
  await expectRevocableKubeconfig(page, await browser.newPage(), plan);
  await page.goto(plan);
});

test('verifies a Rainbond password before saving it', () =>
  expectPasswordIsTested(page, planAddress(page), login.password));

test('a running host can’t be confirmed as off', () => expectRefusedWhileRunning(page, planAddress(page), 'web-b'));

test('Slipway predicts the outcomes for the applications on PostgreSQL’s host @failover', async () => {
  lostName = (await livePods('node1', orders.database))[0]?.host ?? '';
  stays = nodes.find((node) => node !== nodeOf(lostName)) ?? '';
  await deployNotes(stays, lostName);
  // rbd-mq has one replica, and every deployment needs it.
  await placeOnePod(stays, lostName, 'name=rbd-mq', 'rbd-system');
  await placeOnePod(stays, lostName, `service_alias=${shop.alias}`);
  await placeOnePod(stays, lostName, orders.web);
  survivingWebPod = (await livePods(stays, orders.web)).find(({ host }) => host !== lostName)?.name;
  predictions = await recordPredictions(page, lostName);
});

test('PostgreSQL’s host is killed under writes: the platform loses nothing, and deploying works again @failover', async () => {
  const entry = applicationVip(facts);
  const lost = nodeOf(lostName);
  await moveVipsAndPrimaryTo(facts, lost);
  alerts = await receiveAlerts(page, slipwayUrl(), planId());
  // The alert must not depend on an open cluster page.
  await page.goto(planAddress(page));

  ordering = startOrdering(entry, orders);
  const { database, api } = await startWriters(facts, stays);
  polling = startPolling(
    [
      {
        name: 'console',
        url: `http://${entry}:7070/console/config/info`,
        good: (body) => body.includes('is_user_register'),
      },
      { name: 'shop', url: `http://${entry}/`, host: shop.host, good: (body) => body === word },
      longTimeoutPollTarget(entry, orders),
    ],
    1000,
  );
  await ordering.goesOn();
  await lab.run('kill', lost);
  killed = await lab.killedAt(lost);
  await expect(() => probe.redeploy(30_000)).toPass({ timeout: 8 * 60_000, intervals: [2_000] });
  console.log(`a deployment was finished ${since(killed)} after the kill`);
  const consoleMs = outageMs(await waitForRecovery(polling, 'console'), killed);
  // The availability model places the VIPs on the first host, so use that host to represent the failed host.
  await expectAsModelled(page, 'web-a', 'lost', {
    database: await expectNoLostWrites(database),
    'kubernetes-api': await expectNoLostWrites(api, 'the API'),
    'rainbond-console': consoleMs,
  });
});

test('a single stateless replica recovers automatically with its data @failover', async () => {
  predictions.print('shop-server', outageMs(await waitForRecovery(polling, 'shop'), killed));
});

test('the killed host raises an alert that names the stopped applications @failover', () =>
  alerts.expectAlert(lostName, killed, predictions.stoppedNames));

test('with two replicas, no request waits out the gateway’s default timeout @failover', async () => {
  await waitForRecovery(polling, 'visitor');
  const { visitor = [] } = await polling.stop();
  const answered = visitor.filter(({ good }) => good);
  console.log(
    `two replicas: the slowest request took ${slowestRequestMs(visitor, killed)} ms; ${visitor.length - answered.length} of ${visitor.length} failed`,
  );
  expect(slowestRequestMs(answered, killed)).toBeLessThan(defaultConnectMs);
  expect((await livePods(stays, orders.web)).map(({ name }) => name)).toContain(survivingWebPod);
});

test('the Overview and the API name the stopped applications @failover', () => predictions.expectStoppedShown());

test('PostgreSQL moves once its host is confirmed as off, and has every acknowledged transaction @failover', async () => {
  expect(await lab.kubectl(stays, `get pod ${databasePod} -o 'jsonpath={.spec.nodeName}'`)).toBe(lostName);
  const [last, began] = [ordering.last(), Date.now()];
  await confirmHostOff(page, {
    plan: planAddress(page),
    name: 'smoke',
    host: lostName,
    other: stays,
    pod: databasePod,
  });
  console.log(`reviewing and confirming took ${since(began)}`);
  const confirmed = Date.now();
  await expect.poll(ordering.last, { timeout: 8 * 60_000 }).toBeGreaterThan(last);
  console.log(`PostgreSQL committed again ${since(confirmed)} after that`);
  predictions.print('orders-web', Date.now() - killed);
  predictions.print('orders-postgres', Date.now() - killed);
  await expectNoLostWrites(ordering, 'PostgreSQL');
});

test('an application with a local volume stays down even after the confirmation @failover', async () => {
  await expectNotesUnschedulable(stays);
  predictions.print('notes', null);
});

// The Rainbond stub can't build images. On a reused cluster, `-g Dockerfile` runs only this test.
if (realRainbond)
  test('a Dockerfile is built and deployed on the remaining hosts @failover', () => {
    test.setTimeout(20 * 60_000);
    return expectDockerfileBuild(applicationVip(facts), login, nodes);
  });

test('the host’s return sends one recovery message and removes the taint, and PostgreSQL stays where it is @failover', async () => {
  test.setTimeout(15 * 60_000);
  const moved = await livePods(stays, orders.database);
  await alerts.expectRecovery(lostName, nodeOf(lostName));
  await expectBackInService(lostName, stays);
  expect(await livePods(stays, orders.database)).toEqual(moved);
});

test('the application with a local volume returns with its host @failover', async () => {
  await expectNotesOn(stays, lostName);
  await removeNotes(stays);
});

test('the page logged no unexpected errors', () => {
  expect(errors.filter((error) => !/WebSocket|ERR_CONNECTION|Failed to fetch|net::/.test(error))).toEqual([]);
});
