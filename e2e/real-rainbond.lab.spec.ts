import { existsSync } from 'node:fs';
import { connect } from 'node:tls';
import { expect, type Page, test } from '@playwright/test';
import { buildPlan } from '../lib/plan/testing/build-plan';
import { type RunningConsole, startConsole } from './console';
import { createOwner, field, install, openStep, pageErrors, planAddress, planForLab, review, saved } from './journey';
import { type LabFacts, lab } from './lab';
import { offlineBundle } from './lab-upstream';
import { memberHosts, startCommitting, wholeGroup, withoutPower } from './mysql';
import {
  applicationVip,
  choose,
  deployApplication,
  killUnderLoad,
  noCause,
  rainbondRuns,
  sharedClass,
  shareNodeImages,
  storageForRainbond,
  uninstallRainbond,
} from './rainbond';
import type { Writer } from './writer';

/**
 * Three bare hosts and the real Rainbond: its chart, its operator and its Go components, with a group of databases, from a folder that
 * `slipway bundle` made for a site without Internet. A green run means that the platform can be used and survives a host, which is proved
 * from outside the product.
 */
test.describe.configure({ mode: 'serial' });
const source = process.env.LAB_RAINBOND_SOURCE ?? '../shared/lab-rainbond';
const present = existsSync(`${source}/charts/rainbond-6.9.3.tgz`);
test.skip(() => !present, `there is no real Rainbond in ${source}`);

/** Most sites have names of their own; the lab knows its hosts as these. */
const names = ['web-a', 'web-b', 'db-1'];
const image = 'goodrain.me/lab/hello:1';
/** Long after a good end, which takes 8 minutes where nothing else runs: a slow machine is no fault of an install. */
const mostMinutes = 25;

/** With the tests that take a quarter of an hour more. */
const asked = process.env.SLIPWAY_E2E_OPERATIONS === '1';

let facts: LabFacts;
/** The lab's own bundle, which has an image to push. */
let labImages = '';
let running: RunningConsole;
let page: Page;
let errors: string[];

test.beforeAll(async ({ browser }) => {
  if (!present) return;
  test.setTimeout(20 * 60_000);
  await lab.run('bundle', 'real');
  const fresh = await lab.fresh(3);
  facts = { ...fresh, hosts: fresh.hosts.map((host, index) => ({ ...host, name: names[index] ?? host.name })) };
  const rainbond = { kind: '6.x' as const, installVersion: 'v6.9.3-release' };
  const made = await offlineBundle(facts, (version) =>
    buildPlan(['all mysql', 'all mysql', 'all mysql'], {
      ...{ kubernetes: { version }, rainbond, database: { kind: 'mysql-group' } },
    }),
  );
  labImages = facts.bundle;
  facts = { ...facts, bundle: made };
  running = await startConsole();
  page = await browser.newPage();
  errors = pageErrors(page);
});
test.afterAll(async () => {
  if (process.env.SLIPWAY_E2E_KEEP || !present) return;
  await running?.stop(page);
  await lab.run('down');
});

test('Rainbond is chosen, and nothing blocks it once it has storage', async () => {
  await createOwner(page, running.ownerLink);
  await planForLab(page, facts, 'real');
  await openStep(page, 'Entry');
  await choose(page, /^Applications/, /^Virtual address by Keepalived/);
  await field(page, 'entry.application.address').fill(applicationVip(facts));
  await openStep(page, 'Database');
  await choose(page, /^Database$/, /^MySQL on three hosts/);
  await openStep(page, 'Rainbond');
  await choose(page, /^Rainbond$/, /^Rainbond 6\.x/);
  await expect(page.getByText(/blocking finding/).first()).toBeVisible();
  await openStep(page, 'Storage');
  await choose(page, /^Storage$/, /^Existing StorageClass/);
  await field(page, 'storage.name').fill(sharedClass);
  await expect(page.getByText(/blocking finding/)).toHaveCount(0);
  await saved(page);
});

test('it is installed, and every proof is green', async () => {
  test.setTimeout((mostMinutes + 45) * 60_000);
  await review(page);
  // Two processors have no room for another cluster beside it.
  await lab.alone();
  const pressed = await install(page);
  await storageForRainbond();
  await rainbondRuns(page, mostMinutes);
  const seconds = (Date.now() - pressed) / 1000;
  console.log(`three bare hosts and the real Rainbond: ${seconds.toFixed(0)} s`);
});

test('the last page of the run says where the console is and how to get in, and the console opens there', async () => {
  const url = `http://${applicationVip(facts)}:7070`;
  const login = page.getByRole('region', { name: 'Rainbond console' });
  await expect(login.getByRole('link', { name: url })).toHaveAttribute('href', url);
  await expect(login).toContainText('The first account becomes the administrator');
  const answer = await fetch(url);
  expect(answer.status).toBe(200);
  expect(await answer.text()).toContain('rbd-app-ui');
});

/** Keys of region-config, as a console elsewhere is given them. */
async function regionConfig(): Promise<{ address: URL; certificate: string; key: string }> {
  const { data, binaryData } = JSON.parse(
    await lab.kubectl('node1', '-n rbd-system get configmap region-config -o json'),
  ) as { data: Record<string, string>; binaryData: Record<string, string> };
  const file = (name: string) => Buffer.from(binaryData[name] ?? '', 'base64').toString();
  return { address: new URL(data.apiAddress ?? ''), certificate: file('client.pem'), key: file('client.key.pem') };
}

/** The region's API as region-config has it, with that client's keys or without; '' where it breaks off. */
async function askRegion(known = true): Promise<{ host: string; said: string }> {
  const { address, certificate, key } = await regionConfig();
  // Its own certificate can't be verified by any library: see the facts of region.ts.
  const options = { host: address.hostname, port: Number(address.port), rejectUnauthorized: false };
  const said = await new Promise<string>((resolve) => {
    let text = '';
    const socket = connect({ ...options, ...(known && { cert: certificate, key }) }, () =>
      socket.write(`GET /v2/health HTTP/1.1\r\nHost: ${address.host}\r\nConnection: close\r\n\r\n`),
    );
    socket.setTimeout(10_000, () => socket.destroy());
    socket.on('data', (part) => {
      text += part;
    });
    socket.on('error', () => {});
    socket.on('close', () => resolve(text));
  });
  return { host: address.hostname, said };
}

test('the region’s API answers at the entry to the certificate of region-config, and to nobody without', async () => {
  expect(await askRegion()).toEqual({
    host: applicationVip(facts),
    said: expect.stringMatching(/^HTTP\/1\.1 200/),
  });
  expect(await askRegion(false)).toMatchObject({ said: '' });
});

test('an image is pushed to the built-in registry, and every node runs it from there', async () => {
  test.setTimeout(5 * 60_000);
  const login = await lab.kubectl(
    'node1',
    "-n rbd-system get rainbondcluster rainbondcluster -o 'jsonpath={.spec.imageHub.username}:{.spec.imageHub.password}'",
  );
  // Hosts keep no layers of the images that they were given, so that one comes from outside, as from a developer's machine.
  await shareNodeImages(labImages);
  await lab.ssh(
    'node1',
    `set -e -o pipefail
     ctr -n lab images import /srv/shared/images.tar > /dev/null
     ctr -n lab images tag docker.io/lab/busybox:1.35 ${image} > /dev/null
     ctr -n lab images push --local -k --user '${login}' ${image} > /dev/null`,
  );
  await lab.ssh(
    'node1',
    `kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f - <<'Y'
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: pulled, namespace: rbd-system}
spec:
  selector: {matchLabels: {app: pulled}}
  template:
    metadata: {labels: {app: pulled}}
    spec:
      terminationGracePeriodSeconds: 0
      tolerations: [{operator: Exists}]
      imagePullSecrets: [{name: rbd-hub-credentials}]
      containers: [{name: hello, image: ${image}, imagePullPolicy: Always, command: [sleep, infinity]}]
Y`,
  );
  const ready = () =>
    lab.kubectl('node1', "-n rbd-system get daemonset pulled -o 'jsonpath={.status.numberReady}'").catch(String);
  await expect.poll(ready, { timeout: 2 * 60_000 }).toBe(String(facts.hosts.length));
  await lab.kubectl('node1', '-n rbd-system delete daemonset pulled');
});

test('the console runs twice, on two hosts', async () => {
  const pods = await lab.kubectl(
    'node1',
    '-n rbd-system get pods -l name=rbd-app-ui -o \'jsonpath={range .items[*]}{.spec.nodeName}={.status.conditions[?(@.type=="Ready")].status} {end}\'',
  );
  const on = pods.trim().split(' ');
  expect(on).toHaveLength(2);
  expect(on.every((pod) => pod.endsWith('=True'))).toBe(true);
  expect(new Set(on).size).toBe(2);
});

async function nothingLost(writer: Writer): Promise<void> {
  await writer.goesOn();
  const { silentMs, acknowledged, lost } = await writer.stop();
  console.log(`Rainbond’s database: ${silentMs} ms without writes, ${acknowledged} acknowledged`);
  expect(lost).toEqual([]);
}

test('the platform survives the loss of the host that holds the address of the API, and loses no transaction', async () => {
  test.setTimeout(10 * 60_000);
  const holder = await lab.holderOf(memberHosts, facts.vip);
  const writer = await startCommitting(facts, holder === 'node1' ? 'node2' : 'node1');
  const failover = await lab.failover();
  expect(failover).toMatchObject({ etcdHealthyAfter: true, backMs: expect.any(Number) });
  expect(failover.vipNow).not.toBeNull();
  // The databases with it: the host that is back joins their group by itself.
  await wholeGroup(facts);
  await nothingLost(writer);
});

test('console and an application answer again after the loss of the host that holds their address', async () => {
  test.skip(!asked, 'asked for by name: see CONTRIBUTING.md');
  test.setTimeout(10 * 60_000);
  // Nodes pulled the image with a login: pods of other namespaces need it as well, even where the image is there.
  await lab.ssh(
    'node1',
    `export KUBECONFIG=/etc/kubernetes/admin.conf
     kubectl -n rbd-system get secret rbd-hub-credentials -o 'go-template={{index .data ".dockerconfigjson" | base64decode}}' |
       kubectl create secret generic rbd-hub-credentials --type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=/dev/stdin
     kubectl patch serviceaccount default -p '{"imagePullSecrets":[{"name":"rbd-hub-credentials"}]}'`,
  );
  await deployApplication(image);
  const holder = (await lab.holderOf(memberHosts, applicationVip(facts))) ?? '';
  const outage = await killUnderLoad(facts, holder);
  console.log(`outage after the loss of ${holder}: console ${outage.console} ms, application ${outage.application} ms`);
  expect(outage).toEqual({ console: expect.any(Number), application: expect.any(Number) });
  // The host that is back joins the databases' group by itself.
  await wholeGroup(facts);
});

/** What is done to rbd-mq, and the cause that it has to be told as. */
const faults = {
  'image-pull': '{"containers":[{"name":"rbd-mq","image":"docker.io/lab/missing:1"}]}',
  scheduling: '{"nodeSelector":{"no-host":"has-this"}}',
};

test('the cluster page says what is there now, and why a part of Rainbond is down', async () => {
  test.skip(!asked, 'asked for by name: see CONTRIBUTING.md');
  test.setTimeout(10 * 60_000);
  await page.goto(`${planAddress(page)}/cluster`);
  for (const id of ['kubernetes-api', 'etcd-quorum', 'application-entry', 'database', 'rainbond-console'])
    await expect(page.locator(`[data-capability="${id}"]`), id).toContainText('Up', { timeout: 60_000 });
  for (const { name } of facts.hosts) await expect(page.locator(`[data-node="${name}"]`)).toContainText('%');
  await expect(page.locator('[data-component="rbd-mq"]')).toContainText('one replica');
  await page.screenshot({ path: 'screenshots/lab-cluster-en-light.png' });
  await noCause(page);
  for (const [cause, spec] of Object.entries(faults)) {
    await lab.kubectl(
      'node1',
      `-n rbd-system patch deployment rbd-mq -p '{"spec":{"strategy":{"$patch":"replace","type":"Recreate"},"template":{"spec":${spec}}}}'`,
    );
    const on = Date.now();
    await expect(page.locator(`[data-cause="${cause}"]`).first()).toBeVisible({ timeout: 90_000 });
    console.log(`${cause} told after ${((Date.now() - on) / 1000).toFixed(1)} s`);
    await lab.kubectl('node1', '-n rbd-system rollout undo deployment rbd-mq');
    await noCause(page);
  }
});

test('all hosts lose their power, and the platform comes back by itself with every transaction', async () => {
  test.skip(!asked, 'asked for by name: see CONTRIBUTING.md');
  test.setTimeout(15 * 60_000);
  const writer = await startCommitting(facts, 'node1');
  await writer.goesOn();
  await withoutPower(memberHosts, async () => expect(await lab.apiReady(facts)).toBe(false));
  await nothingLost(writer);
  await wholeGroup(facts);
  await expect(async () => {
    expect(await (await fetch(`http://${applicationVip(facts)}:7070`)).text()).toContain('rbd-app-ui');
    expect((await askRegion()).said).toMatch(/^HTTP\/1\.1 200/);
  }).toPass({ timeout: 8 * 60_000, intervals: [3_000] });
});

test('another address of the entry reaches all that runs, with the next install', async () => {
  test.skip(!asked && process.env.SLIPWAY_E2E_ADDRESS !== '1', 'asked for by name: see CONTRIBUTING.md');
  test.setTimeout(10 * 60_000);
  const address = applicationVip(facts).replace(/\d+$/, '102');
  await page.goto(planAddress(page));
  await openStep(page, 'Entry');
  await field(page, 'entry.application.address').fill(address);
  await saved(page);
  await review(page);
  await install(page);
  await rainbondRuns(page, 8);
  expect(await (await fetch(`http://${address}:7070`)).text()).toContain('rbd-app-ui');
  expect(await askRegion()).toEqual({ host: address, said: expect.stringMatching(/^HTTP\/1\.1 200/) });
});

test('it is taken off again, and Kubernetes stays', async () => {
  test.setTimeout(6 * 60_000);
  const plan = planAddress(page);
  await page.goto(`${plan}/cluster`);
  await uninstallRainbond(page, 'real');
});

test('the page threw no error of its own', () => {
  expect(errors.filter((error) => !/WebSocket|ERR_CONNECTION|Failed to fetch|net::/.test(error))).toEqual([]);
});
