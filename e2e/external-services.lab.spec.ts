import { type Page, test } from '@playwright/test';
import { planToYaml } from '../lib/plan/document/plan-yaml';
import type { Report } from '../lib/preflight/result';
import { externalServicesPlan } from './external-services/plan';
import {
  queryMysql,
  serviceAddress,
  services,
  startServices,
  statusLineForOutsider,
} from './external-services/services';
import { reopenPlatform, savePlatformForReuse } from './recovery/kept';
import { acceptHosts, newSlipway, type Platform } from './recovery/platform';
import { fromPod, reachableFromOutside } from './smoke/closed';
import { expectDockerfileBuild } from './smoke/dockerfile-build';
import { loginOf, signIn } from './smoke/ready';
import { lowerCpuRequests } from './smoke/storage';
import { changePlan } from './testing/change-plan';
import { expect } from './testing/expect';
import {
  acceptRisk,
  importPlan,
  install,
  newCredential,
  openStep,
  planAddress,
  review,
  selectBundledKubernetes,
  waitForSave,
} from './testing/journey';
import { lab } from './testing/lab';
import { placeOnePod } from './testing/placement';
import { planApi } from './testing/plan-api';
import { acceptLabKernel, blockingChecks } from './testing/preflight';
import {
  bundleWithRainbond,
  expectNoDiagnoses,
  realRainbond,
  startStoppedHost,
  storageForRainbond,
  waitForRainbondInstall,
} from './testing/rainbond';
import { deployReferenceApp, type ReferenceApp, readOrders, startOrdering } from './testing/reference-app';
import { expectNoLostWrites } from './testing/writer';

/**
 * Tests the layout that Rainbond's guide recommends, on three hosts. node4 runs HAProxy for the API and the gateways,
 * MySQL, and a registry with a login and a private CA.
 */
test.describe.configure({ mode: 'serial', timeout: 35 * 60_000 });

/** The plan URL of a cluster left running by SLIPWAY_E2E_KEEP. */
const kept = process.env.SLIPWAY_E2E_PLAN;
const patiently = { timeout: 6 * 60_000, intervals: [2_000] };

let platform: Platform;
let page: Page;
let plan = kept ?? '';
let entry: string;
let state: { orders?: ReferenceApp } = {};

const login = () => loginOf(page, platform.running.url, plan.split('/').at(-1) ?? '');
const save = () => (kept || process.env.SLIPWAY_E2E_KEEP) && savePlatformForReuse(platform, state);

test.beforeAll(async ({ browser }) => {
  test.setTimeout(15 * 60_000);
  if (kept) ({ platform, state } = await reopenPlatform<typeof state>(browser, kept));
  else {
    await bundleWithRainbond('mysql');
    await lab.run('reference-app');
    const facts = await lab.fresh(4);
    platform = await newSlipway(browser, { ...facts, hosts: facts.hosts.slice(0, 3) });
    await save();
  }
  page = platform.page;
  entry = serviceAddress(platform.facts);
});
test.afterAll(() => kept || lab.end(platform?.running, page));

test('plans a cluster with the services that the manual describes', async () => {
  test.skip(Boolean(kept), 'the plan exists');
  const { facts, running } = platform;
  await importPlan(page, running.url, planToYaml(externalServicesPlan(facts, await startServices(facts))));
  plan = planAddress(page);
  console.log(`SLIPWAY_E2E_PLAN=${plan} SLIPWAY_DATA=${running.dataDir}`);
  await newCredential(page, { name: 'lab-key', privateKey: await lab.privateKey(facts) });
  await acceptHosts(platform);
  await openStep(page, 'Kubernetes');
  await selectBundledKubernetes(page);
  for (const step of ['Database', 'Registry'] as const) {
    await openStep(page, step);
    await newCredential(page, { name: step, password: services.password }, 'Password');
  }
  await waitForSave(page);
  await openStep(page, 'Entry');
  await acceptRisk(page, 'the gateways can’t tell administrators from others', 'HAProxy restricts these ports');
  await acceptLabKernel(page);
});

test('preflight tests each service from the hosts', { tag: '@install' }, async () => {
  await page.goto(plan);
  const blocking = await blockingChecks(page);
  const { results } = (await planApi(page, plan).send<{ report: Report }>('GET', 'preflight')).report;
  expect(results.filter(({ check }) => blocking.includes(check))).toEqual([]);
  const checks = [
    'lb.gateway',
    'lb.api',
    'lb.client',
    'mysql.version',
    'mysql.privileges',
    'registry.tls',
    'registry.pull',
  ];
  for (const id of checks) {
    const found = results.filter(({ check }) => check === id);
    expect(
      found.map((each) => each.state),
      JSON.stringify(found),
    ).toEqual(['passed', 'passed', 'passed']);
  }
  // The other risks depend on this machine's load.
  await changePlan(page, ({ accepted }) => {
    const record = { reason: 'Lab hosts share one machine', by: 'lab', at: new Date().toISOString() };
    for (const each of results)
      if (each.state === 'finding' && each.risk && !/^(lb|mysql|registry)\./.test(each.check))
        accepted.push({ id: each.check, hosts: [each.host], path: '', found: {}, risk: true, ...record });
  });
});

test('installs Rainbond without a database or registry in the cluster', { tag: '@install' }, async () => {
  await page.goto(plan);
  await review(page);
  await install(page);
  // While control planes join, HAProxy can send a request to an API server that is still starting.
  const labSetup = storageForRainbond().then(() => expect(() => lowerCpuRequests()).toPass(patiently));
  await Promise.all([waitForRainbondInstall(page, 30), labSetup]);
  expect(await lab.kubectl('node1', 'get pods -A -o name')).not.toMatch(/rbd-hub|rbd-db|mysql/);
  expect(await queryMysql('SELECT nick_name FROM console.user_info')).toContain((await login()).user);
});

test('the cluster page reports no problems', async () => {
  await page.goto(`${plan}/cluster`);
  for (const id of ['kubernetes-api', 'application-entry', 'database', 'registry', 'rainbond-console'])
    await expect(page.locator(`[data-capability="${id}"]`), id).toContainText('Up', { timeout: 120_000 });
  await expectNoDiagnoses(page);
  // An open cluster page would keep polling the hosts.
  await page.goto(plan);
});

test('outsiders and pods reach only public ports, also through the load balancer', async () => {
  const ports = (address = '') => [80, 6060, 7070, 8443].map((port) => `${address}:${port}`);
  const gateway = platform.facts.hosts[0]?.address;
  expect(await reachableFromOutside(platform.facts, ports(gateway))).toEqual([`${gateway}:80`]);
  expect(await fromPod('node2', ports(entry))).toEqual([`${entry}:80`]);
  expect(await statusLineForOutsider(80)).toMatch(/^HTTP/);
  for (const port of [6060, 7070, 8443]) expect(await statusLineForOutsider(port), `port ${port}`).toBe('');
});

test('deploys an application from the registry', async () => {
  state.orders = await deployReferenceApp(await signIn(entry, await login()), entry);
  await save();
  const image = await lab.kubectl(
    'node1',
    `get pods -l ${state.orders.web} -o 'jsonpath={.items[0].spec.containers[0].image}'`,
  );
  // The real builder pushes a copy, named after the team, application and component.
  expect(image).toContain(`${entry}:5000/applications/${realRainbond ? 'default-orders-web' : 'reference/web'}:`);
});

test('the application, the API and deployments survive the loss of a gateway host', { tag: '@failover' }, async () => {
  const { orders } = state;
  if (!orders) throw new Error('Run the deployment test first');
  if (kept) await startStoppedHost('node1');
  // A StatefulSet on the lost host would wait for a confirmation, which `smoke` covers.
  await placeOnePod('node2', 'node-2', orders.database);
  await placeOnePod('node2', 'node-1', orders.web);
  await expect(() => readOrders(entry, orders)).toPass(patiently);
  const ordering = startOrdering(entry, orders, Math.max(-1, ...(await readOrders(entry, orders))) + 1);
  await ordering.goesOn();
  await lab.run('kill', 'node1');
  const nodes = () => lab.nodes('node2').catch(String);
  await expect.poll(nodes, patiently).toEqual(['node-1 NotReady', 'node-2 Ready', 'node-3 Ready']);
  await expectNoLostWrites(ordering, 'the application');

  const image = `${entry}:5000/applications/slipway-proof:amd64`;
  let attempt = Date.now();
  // The queue and the console may have been on the lost host. A component stays locked after a failed deployment.
  await expect(async () => {
    const rainbond = await signIn(entry, await login());
    await rainbond.deploy(`after-${attempt++}`, { image, volume: false, timeoutMs: 120_000 });
  }).toPass({ timeout: 10 * 60_000, intervals: [10_000] });
  console.log(await queryMysql("SHOW GLOBAL STATUS LIKE 'Max_used_connections'"));
});

if (realRainbond)
  test('BuildKit pushes a Dockerfile build to the registry', async () => {
    await expectDockerfileBuild(entry, await login(), ['node2', 'node3']);
  });
