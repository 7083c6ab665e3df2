import { expect, type Page, test } from '@playwright/test';
import { longestResponseGapMs } from '../bench/parts/outage';
import { newPlan } from '../lib/plan/new-plan';
import { planSchema } from '../lib/plan/schema';
import { loginOf, signIn } from './smoke/ready';
import { lowerCpuRequests } from './smoke/storage';
import { acceptLowCpuRisk, applyCephOverrides, chooseCeph, deselectCephDisk, selectCephDisk } from './testing/ceph';
import { openTab } from './testing/cluster-page';
import { type RunningConsole, startConsole } from './testing/console';
import {
  addHost,
  artifacts,
  createOwner,
  field,
  forgetKey,
  install,
  openStep,
  pageErrors,
  planAddress,
  replaceAcceptedHostKey,
  review,
  templateForLab,
  waitForSave,
} from './testing/journey';
import { type LabFacts, lab, labName } from './testing/lab';
import { offlineBundle } from './testing/lab-upstream';
import { saveScreenshot } from './testing/looks';
import { moveVipsAndPrimaryTo, startWriters } from './testing/lost-host';
import { expectAsModelled } from './testing/model';
import { startCommitting, waitForMysqlGroup, whilePoweredOff } from './testing/mysql';
import { reviewRemoval, startRemoval, startWithTypedName } from './testing/operations';
import { placeOnePod } from './testing/placement';
import {
  applicationVip,
  bundleWithRainbond,
  choose,
  deployApplication,
  expectNoDiagnoses,
  killUnderLoad,
  pollEntry,
  releases,
  sharedClass,
  shareNodeImages,
  storageForRainbond,
  uninstallRainbond,
  waitForRainbondInstall,
} from './testing/rainbond';
import { pushAndRun, requestRegionHealth } from './testing/rainbond-in-use';
import { deployReferenceApp, type ReferenceApp, startOrdering } from './testing/reference-app';
import { expectRunSuccess } from './testing/run-log';
import { expectNoLostWrites, type Writer } from './testing/writer';

/**
 * Tests failures and recovery of Rainbond on three hosts, installed from an offline bundle made by `slipway bundle`.
 * Uses the real Rainbond if LAB_RAINBOND_SOURCE is set, otherwise the stand-in. `smoke.lab.spec.ts` covers the initial
 * install.
 */
test.describe.configure({ mode: 'serial' });

/** Custom host names, as most sites use. The lab calls these hosts node1 to node3. */
const names = ['web-a', 'web-b', 'db-1'];
/** The lab host to destroy, including its disk. */
const lost = process.env.SLIPWAY_E2E_LOST ?? 'node3';
const lostName = names[Number(lost.slice(-1)) - 1] ?? '';
const survivors = names.filter((name) => name !== lostName).sort();
/** A lab host that survives all tests and runs kubectl. */
const stays = lost === 'node2' ? 'node3' : 'node2';
/** Longhorn can't run on container hosts. Use Ceph if the lab provides it, or else a folder shared by all hosts. */
const onCeph = Boolean(process.env.LAB_CEPH);
const image = 'goodrain.me/lab/hello:1';
/** Generous, so that a slow machine doesn't fail the test. The install takes 8 minutes on an idle machine. */
const mostMinutes = 25;

/** Enables additional tests that take half an hour. */
const asked = process.env.SLIPWAY_E2E_OPERATIONS === '1';
/**
 * Whether to remove the lost host first. Otherwise a machine with the same name and address replaces it directly, which
 * isn't done for the host that initialized the cluster.
 */
const removes = asked || lost === 'node1';
const successorName = asked ? 'web-c' : lostName;
const afterwards = [...survivors, successorName].sort();

let facts: LabFacts;
/** Path of the lab's bundle, which contains the image for the registry push test. */
let labImages = '';
let running: RunningConsole;
let page: Page;
let errors: string[];
let orders: ReferenceApp;
/** Commits to PostgreSQL from before the host is lost until after the power cut. */
let ordering: Writer;

test.beforeAll(async ({ browser }) => {
  await bundleWithRainbond(onCeph ? 'ceph' : 'mysql');
  const fresh = await lab.fresh(3);
  facts = { ...fresh, hosts: fresh.hosts.map((host, index) => ({ ...host, name: names[index] ?? host.name })) };
  // The bundle must contain the images of every component that the template enables.
  const template = newPlan('real', 'rainbond-three-hosts');
  const plan = (version: string) =>
    planSchema.parse({
      ...template,
      kubernetes: { ...template.kubernetes, version },
      storage: { kind: 'storage-class', name: sharedClass },
      rainbond: { ...template.rainbond, installVersion: 'v6.9.3-release' },
    });
  labImages = facts.bundle;
  if (onCeph) await lab.run('disk', ...facts.hosts.map(labName));
  else facts = { ...facts, bundle: await offlineBundle(facts, plan) };
  running = await startConsole();
  page = await browser.newPage();
  errors = pageErrors(page);
});
test.afterAll(() => lab.end(running, page));

test('creates a plan from the template with three hosts, two VIPs and no blocking findings', async () => {
  await createOwner(page, running.ownerLink);
  await templateForLab(page, facts, 'real', applicationVip(facts));
  await openStep(page, 'Rainbond');
  await field(page, 'rainbond.installVersion').fill('v6.9.3-release');
  await openStep(page, 'Storage');
  await expect(page.getByRole('radio', { name: /^Longhorn/ })).toBeChecked();
  if (onCeph) {
    await chooseCeph(page);
    for (const name of names) await selectCephDisk(page, name);
    await acceptLowCpuRisk(page);
  } else {
    await choose(page, /^Storage$/, /^Existing StorageClass/);
    await field(page, 'storage.name').fill(sharedClass);
  }
  await expect(page.getByText(/blocking finding/)).toHaveCount(0);
  await waitForSave(page);
});

test('installs Rainbond and passes all verification steps', async () => {
  test.setTimeout((mostMinutes + 45) * 60_000);
  await review(page);
  const pressed = await install(page);
  await (onCeph ? applyCephOverrides() : storageForRainbond());
  await lowerCpuRequests();
  await waitForRainbondInstall(page, mostMinutes);
  const seconds = (Date.now() - pressed) / 1000;
  console.log(`three bare hosts and Rainbond: ${seconds.toFixed(0)} s`);
});

test('an image is pushed to the built-in registry, and every node runs it from there', async () => {
  // Hosts discard the layers of imported images, so supply the image externally, as a developer would.
  await shareNodeImages(labImages);
  await pushAndRun(stays, image, 3);
});

/** Patches that break rbd-mq, keyed by the expected diagnosis. */
const faults = {
  'image-pull': '{"containers":[{"name":"rbd-mq","image":"docker.io/lab/missing:1"}]}',
  scheduling: '{"nodeSelector":{"no-host":"has-this"}}',
  'claim-pending': '{"volumes":[{"name":"more","persistentVolumeClaim":{"claimName":"without-storage"}}]}',
};

test('the cluster page shows live status and diagnoses failing Rainbond components', async () => {
  await page.goto(`${planAddress(page)}/cluster`);
  for (const id of ['kubernetes-api', 'etcd-quorum', 'application-entry', 'database', 'rainbond-console'])
    await expect(page.locator(`[data-capability="${id}"]`), id).toContainText('Up');
  await openTab(page, 'Hosts');
  for (const { name } of facts.hosts) await expect(page.locator(`[data-node="${name}"]`)).toContainText('%');
  await openTab(page, 'Overview');
  await expect(page.locator('[data-component="rbd-mq"]')).toContainText('one replica');
  await expect(page.locator('[data-component="rbd-gateway"]')).toContainText('3/3');
  await expect(page.locator('[data-component="rainbond-operator"]')).toContainText('2/2');
  await saveScreenshot(page, 'lab-cluster-en-light');
  await expectNoDiagnoses(page);
  for (const [cause, spec] of Object.entries(faults)) {
    if (cause === 'claim-pending')
      await lab.apply(
        stays,
        `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: without-storage, namespace: rbd-system}
spec: {storageClassName: missing, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`,
      );
    const on = Date.now();
    // Retry the patch: the stub operator reverts it every 30 seconds, possibly before the fault is detected.
    await expect(async () => {
      await lab.kubectl(
        stays,
        `-n rbd-system patch deployment rbd-mq -p '{"spec":{"strategy":{"$patch":"replace","type":"Recreate"},"template":{"spec":${spec}}}}'`,
      );
      await expect(page.locator(`[data-cause="${cause}"]`).first()).toBeVisible({ timeout: 15_000 });
    }).toPass({ timeout: 120_000 });
    console.log(`${cause} told after ${((Date.now() - on) / 1000).toFixed(1)} s`);
    await lab.kubectl(stays, '-n rbd-system rollout undo deployment rbd-mq');
    await lab.kubectl(stays, '-n rbd-system delete pvc without-storage --ignore-not-found --wait=false');
    await expectNoDiagnoses(page);
  }
});

test('the reference application is deployed, with PostgreSQL on the host that will be lost', async () => {
  const entry = applicationVip(facts);
  const login = await loginOf(page, running.url, planAddress(page).split('/').at(-1) ?? '');
  orders = await deployReferenceApp(await signIn(entry, login), entry, stays);
  await placeOnePod(stays, lostName, orders.database);
});

/**
 * Runs `work` while polling the Rainbond console and the application and committing to the database. Expects all to
 * recover with no lost writes.
 */
async function whileUsed(what: string, work: () => Promise<void>): Promise<void> {
  const writer = await startCommitting(facts, stays);
  const polling = pollEntry(facts);
  try {
    await work();
    for (const samples of Object.values(polling.samples))
      await expect.poll(() => samples.slice(-20).every(({ good }) => good)).toBe(true);
  } finally {
    for (const [name, samples] of Object.entries(await polling.stop()))
      console.log(`${what}: the ${name} was silent for ${longestResponseGapMs(samples)} ms at the longest`);
    await expectNoLostWrites(writer);
  }
}

test('destroying the host with both VIPs and the MySQL primary loses no transaction', async () => {
  // The image was pulled with a login, so pods in other namespaces need the pull secret even if it is cached.
  await lab.ssh(
    stays,
    `export KUBECONFIG=/etc/kubernetes/admin.conf
     kubectl -n rbd-system get secret rbd-hub-credentials -o 'go-template={{index .data ".dockerconfigjson" | base64decode}}' |
       kubectl create secret generic rbd-hub-credentials --type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=/dev/stdin
     kubectl patch serviceaccount default -p '{"imagePullSecrets":[{"name":"rbd-hub-credentials"}]}'`,
  );
  await deployApplication(image);
  await moveVipsAndPrimaryTo(facts, lost);
  const { database, api } = await startWriters(facts, stays);
  ordering = startOrdering(applicationVip(facts), orders);
  await ordering.goesOn();
  const outage = await killUnderLoad(facts, lost, 'with its disk');
  // The availability model places the VIPs on the first host, so use that host to represent the failed host.
  await expectAsModelled(page, 'web-a', 'lost', {
    database: await expectNoLostWrites(database),
    'kubernetes-api': await expectNoLostWrites(api, 'the API'),
    'application-entry': outage.application,
    'rainbond-console': outage.console,
  });
  expect(outage).toEqual({ console: expect.any(Number), application: expect.any(Number) });
  await pushAndRun(stays, `${image}-later`, 2);
});

test('removes the lost host, which was a gateway and a MySQL member', async () => {
  test.skip(!removes, 'runs as a scenario: see e2e/scenarios.ts');
  await expect.poll(() => lab.nodes(stays)).toContain(`${lostName} NotReady`);
  await reviewRemoval(page, planAddress(page), lostName);
  await page.getByRole('checkbox', { name: /^The host is permanently offline/ }).check();
  await expect(page.getByText(/again in its current state. Reinstall/)).toBeVisible();
  // Whether the remaining hosts have capacity for its pods depends on the earlier pod placement.
  const accept = page.getByRole('checkbox', { name: 'I accept the listed risks' });
  if (await accept.isVisible()) await accept.check();
  await expect(page.getByRole('button', { name: 'Remove a host…' })).toBeEnabled();
  await expect(page.getByText(/^MySQL will be one member short/)).toBeVisible();
  const serving = (await gatewayPods()).filter((pod) => !pod.endsWith(lostName));
  await saveScreenshot(page, 'lab-remove-gateway-en-light');
  await whileUsed('a gateway is removed', async () => {
    await startRemoval(page, 'real', lostName);
    await expectRunSuccess(page, page.getByText(`${lostName} was removed from the cluster`));
  });
  expect(await lab.nodes(stays)).toEqual(ready(survivors));
  expect(await lab.ssh(stays, 'cat /etc/hosts /etc/keepalived/keepalived.conf')).not.toMatch(
    new RegExp(`${addressOf(lost)}\\b`),
  );
  expect(await gateways()).toEqual(survivors);
  // No gateway pod was recreated.
  expect(serving).toEqual(expect.arrayContaining(await gatewayPods()));
  await page.goto(`${planAddress(page)}/cluster`);
  await expect(page.locator('[data-capability="database"]')).toContainText('2 of 3');
});

const addressOf = (node: string) => facts.vip.replace(/\d+$/, `1${node.slice(-1)}`);
const ready = (hosts: string[]) => hosts.map((name) => `${name} Ready`);

/** Returns "pod node" for each gateway pod. */
const gatewayPods = async () =>
  (
    await lab.kubectl(
      stays,
      '-n rbd-system get pods -l name=rbd-gateway --no-headers -o custom-columns=:metadata.name,:spec.nodeName',
    )
  )
    .trim()
    .split(/\s*\n/)
    .map((line) => line.replace(/ +/, ' '));

/** Returns the gateway nodes listed in the RainbondCluster resource. */
const gateways = async () =>
  (await lab.kubectl(stays, "-n rbd-system get rainbondclusters -o 'jsonpath={..nodesForGateway[*].name}'"))
    .split(' ')
    .sort();

test('a replacement host joins and clones the databases from the other members', async () => {
  // Simulate a week-long outage: the binary logs needed to catch up have expired.
  const members = await lab.kubectl(
    stays,
    `-n slipway-database get pods -l app=mysql --field-selector spec.nodeName!=${lostName} -o name`,
  );
  for (const pod of members.trim().split('\n'))
    await lab.kubectl(
      stays,
      `-n slipway-database exec ${pod} -c keeper -- mysql --no-defaults -S /run/mysqld/mysqld.sock -e 'FLUSH LOCAL BINARY LOGS; PURGE BINARY LOGS BEFORE NOW() + INTERVAL 1 MINUTE'`,
    );
  // A new address requires the other MySQL members to restart.
  const node = asked ? 'node4' : lost;
  const address = addressOf(node);
  const successor = { name: successorName, address, port: 22, hostKeys: [] };
  await lab.run('up', node);
  if (onCeph) await lab.run('disk', node);
  if (removes) {
    if (node === lost) await forgetKey(page, address);
    await addHost(page, successorName, address, ['control plane', 'worker', 'gateway', 'build']);
    await openStep(page, 'Database');
    await page.getByRole('checkbox', { name: successorName, exact: true }).check();
  } else await replaceAcceptedHostKey(page, facts, successorName);
  if (onCeph) {
    await openStep(page, 'Storage');
    await (removes
      ? page.getByRole('checkbox', { name: successorName, exact: true }).check()
      : deselectCephDisk(page, lostName));
    await selectCephDisk(page, successorName);
  }
  await waitForSave(page);
  await review(page);
  await expect(page.getByText(/^Rainbond’s gateways all restart at once/)).toHaveCount(removes ? 1 : 0);
  await saveScreenshot(page, 'lab-add-gateway-en-light');
  await whileUsed('a gateway joins', async () => {
    await install(page);
    await waitForRainbondInstall(page, 20);
  });
  facts = { ...facts, hosts: [...facts.hosts.filter(({ name }) => name !== lostName), successor] };
  expect(await lab.nodes(stays)).toEqual(ready(afterwards));
  await waitForMysqlGroup(facts);
  expect(await gateways()).toEqual(afterwards);
  expect(await (await fetch(`http://${address}:7070`)).text()).toContain('<title>Rainbond');
});

test('PostgreSQL commits again once its host is replaced', () => ordering.goesOn());

test('the platform recovers with every transaction after all hosts lose power', async () => {
  const writer = await startCommitting(facts, stays);
  await writer.goesOn();
  await whilePoweredOff(facts.hosts.map(labName), () => expect.poll(() => lab.apiReady(facts)).toBe(false));
  await expectNoLostWrites(writer);
  await waitForMysqlGroup(facts);
  await expect.poll(() => lab.nodes(stays)).toEqual(ready(afterwards));
  // Each API server uses only its local etcd member.
  for (const { address } of facts.hosts) await expect.poll(() => lab.apiReady({ ...facts, vip: address })).toBe(true);
  await expect(async () => {
    expect(await (await fetch(`http://${applicationVip(facts)}:7070`)).text()).toContain('<title>Rainbond');
    expect((await requestRegionHealth(stays)).said).toMatch(/^HTTP\/1\.1 200/);
  }).toPass({ timeout: 15 * 60_000, intervals: [3_000] });
  await expectNoLostWrites(ordering, 'PostgreSQL');
});

test('the next install applies a changed application VIP to the running components', async () => {
  test.skip(!asked && process.env.SLIPWAY_E2E_ADDRESS !== '1', 'runs as a scenario: see e2e/scenarios.ts');
  const address = applicationVip(facts).replace(/\d+$/, '102');
  await page.goto(planAddress(page));
  await openStep(page, 'Entry');
  await field(page, 'entry.application.address').fill(address);
  await waitForSave(page);
  await review(page);
  await install(page);
  await waitForRainbondInstall(page, 8);
  expect(await (await fetch(`http://${address}:7070`)).text()).toContain('<title>Rainbond');
  expect(await requestRegionHealth(stays)).toEqual({ host: address, said: expect.stringMatching(/^HTTP\/1\.1 200/) });
  facts = { ...facts, applicationVip: address };
});

test('upgrading the real operator replaces every component', async () => {
  test.skip(process.env.SLIPWAY_E2E_UPGRADE_RAINBOND !== '1', 'runs as a scenario: see e2e/scenarios.ts');
  const plan = planAddress(page);
  await page.goto(plan);
  await artifacts(page, { ...facts, bundle: labImages });
  await page.goto(`${plan}/cluster/maintenance`);
  await page.getByRole('link', { name: 'Upgrade Rainbond…' }).click();
  await expect(page.getByText('Rainbond will be upgraded from 6.9.3 to 6.9.8')).toBeVisible();
  const accept = page.getByRole('checkbox', { name: 'I accept the listed risks' });
  if (await accept.isVisible()) await accept.check();
  await expect(page.getByRole('button', { name: 'Upgrade Rainbond…' })).toBeEnabled();
  await whileUsed('Rainbond is upgraded', async () => {
    await startWithTypedName(page, 'Upgrade Rainbond…', 'real', 'Upgrade real');
    await expectRunSuccess(page, page.getByText('The cluster runs Rainbond 6.9.8'));
  });
  await expect.poll(() => releases(stays)).toEqual(new Set(['v6.9.8-release']));
  expect((await requestRegionHealth(stays)).said).toMatch(/^HTTP\/1\.1 200/);
});

test('gracefully removes a running host from the MySQL group and the cluster', async () => {
  test.skip(!asked, 'runs as a scenario: see e2e/scenarios.ts');
  await reviewRemoval(page, planAddress(page), 'web-c');
  await expect(page.getByText(/^MySQL is left with two members/)).toBeVisible();
  await page.getByRole('checkbox', { name: 'I accept the listed risks' }).check();
  await expect(page.getByRole('button', { name: 'Remove a host…' })).toBeEnabled();
  await whileUsed('a host leaves', async () => {
    await startRemoval(page, 'real', 'web-c');
    await expectRunSuccess(page, page.getByText('web-c was removed from the cluster'));
  });
  expect(await lab.nodes(stays)).toEqual(ready(survivors));
  facts = { ...facts, hosts: facts.hosts.slice(0, 2) };
});

test('uninstalls Rainbond and leaves Kubernetes running', async () => {
  const plan = planAddress(page);
  await page.goto(`${plan}/cluster`);
  await uninstallRainbond(page, 'real', stays, facts.hosts.length);
});

test('the page logged no unexpected errors', () => {
  expect(errors.filter((error) => !/WebSocket|ERR_CONNECTION|Failed to fetch|net::/.test(error))).toEqual([]);
});
