import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { promisify } from 'node:util';
import { type Page, test } from '@playwright/test';
import * as answers from '../app/api/v1/answers';
import { newRainbond } from '../lib/plan/rainbond/new-rainbond';
import { databaseSchema, rainbondSchema, storageSchema } from '../lib/plan/schema';
import { reopenPlatform, savePlatformForReuse } from './recovery/kept';
import { newSlipway } from './recovery/platform';
import { changePlan } from './testing/change-plan';
import type { RunningConsole } from './testing/console';
import { expect } from './testing/expect';
import { importExistingLabCluster, install, planAddress, review } from './testing/journey';
import { type LabFacts, lab } from './testing/lab';
import { planApi } from './testing/plan-api';
import { acceptAllRisks, blockingChecks, runPreflight } from './testing/preflight';
import {
  expectNoDiagnoses,
  mysql,
  sharedClass,
  startMysql,
  uninstallRainbond,
  waitForRainbondInstall,
} from './testing/rainbond';

/**
 * Installs the real chart, operator, rbd-api and rbd-mq of Rainbond 5.17, with enableHA, on an existing one-node
 * cluster of a Kubernetes release that it supports. lab/rainbond/README.md describes the folder.
 */
test.describe.configure({ mode: 'serial', timeout: 20 * 60_000 });
const source = process.env.LAB_RAINBOND_5 ?? '';
test.skip(!source, 'runs as a scenario: see e2e/scenarios.ts');

/** The plan URL of a cluster left running by SLIPWAY_E2E_KEEP. */
const kept = process.env.SLIPWAY_E2E_PLAN;
const setupTest = kept ? test.skip : test;

let facts: LabFacts;
let running: RunningConsole;
let page: Page;
let plan = kept ?? '';

test.beforeAll(async ({ browser }) => {
  test.setTimeout(15 * 60_000);
  if (kept) {
    ({ facts, running, page } = (await reopenPlatform(browser, kept)).platform);
    return;
  }
  await lab.run('bundle', 'standin');
  facts = await lab.fresh(1);
  const env = { ...process.env, LAB_BUNDLE: facts.bundle, LAB_KUBERNETES: path.resolve(source, 'kubernetes') };
  const addresses = facts.hosts.map(({ address }) => address);
  await promisify(execFile)('bench/by-hand/cluster-up', addresses, { env }).catch((error) => {
    throw new Error(`${error.message}${error.stdout}`);
  });
  await lab.run('shared-storage');
  ({ running, page } = await newSlipway(browser, facts));
  if (process.env.SLIPWAY_E2E_KEEP) await savePlatformForReuse({ facts, running, page }, null);
});
test.afterAll(() => kept || lab.end(running, page));

const kubectl = (args: string) => lab.kubectl('node1', args);
const sql = (statement: string) =>
  lab.ssh(mysql.node, `mariadb --no-defaults -S /run/lab-mysql/socket -N <<'SQL'\n${statement}\nSQL`);
const pki = '/etc/kubernetes/pki/etcd';
const etcdctl = (args: string) =>
  kubectl(
    `-n kube-system exec etcd-node1 -- etcdctl --cacert ${pki}/ca.crt --cert ${pki}/peer.crt --key ${pki}/peer.key ${args}`,
  );

async function replicaAddresses(component: string): Promise<string[]> {
  const found = await kubectl(`-n rbd-system get pods -l name=${component} -o 'jsonpath={.items[*].status.podIP}'`);
  const addresses = found.trim().split(' ');
  expect(addresses).toHaveLength(2);
  return addresses;
}

async function storePassword(password: string): Promise<string> {
  const { origin } = new URL(plan);
  const data = { name: `mysql-${Date.now()}`, secret: { kind: 'password', password } };
  const created = await page.request.post(`${origin}/api/v1/credentials`, { data, headers: { origin } });
  await expect(created).toBeOK();
  return (await created.json()).id;
}

setupTest('imports the cluster, and preflight reports a MySQL password with a space', async () => {
  const host = await startMysql();
  await importExistingLabCluster(page, facts, 1);
  plan = planAddress(page);
  console.log(`SLIPWAY_E2E_PLAN=${plan} SLIPWAY_DATA=${running.dataDir}`);
  const credential = await storePassword(mysql.password);
  await changePlan(page, (draft) => {
    for (const node of draft.hosts) node.roles = [...new Set([...node.roles, 'gateway', 'build'] as const)];
    draft.rainbond = rainbondSchema.parse({ ...newRainbond('5.17', null), domainSuffix: 'apps.lab.example' });
    draft.etcd = { kind: 'kubernetes' };
    draft.storage = storageSchema.parse({ kind: 'storage-class', name: sharedClass });
    draft.database = databaseSchema.parse({ kind: 'external', host, user: mysql.user, credential });
    draft.artifacts = { kind: 'bundle', folder: path.resolve(source, 'bundle') };
  });
  const result = (await runPreflight(page)).find(({ check }) => check === 'mysql.password');
  expect(result).toMatchObject({ risk: true, values: { problem: 'whitespace' } });
});

test('passes preflight with another password', async () => {
  await sql(`ALTER USER ${mysql.user}@'%' IDENTIFIED BY 'lab''s"$pw"@/:'`);
  const credential = await storePassword(`lab's"$pw"@/:`);
  await page.goto(plan);
  await changePlan(page, ({ database }) => Object.assign(database, { credential }));
  expect(await blockingChecks(page)).toEqual([]);
});

test('installs Rainbond without a risk about the Kubernetes version', async () => {
  const api = planApi(page, plan);
  const { findings } = answers.review.parse(await api.send('GET', 'review'));
  expect(findings.map(({ id }) => id)).not.toContain('plan.versions.matrix');
  expect(findings.map(({ id }) => id)).not.toContain('mysql.password');
  await acceptAllRisks(page, 'One small lab host');
  await page.goto(plan);
  await review(page);
  await install(page);
  await waitForRainbondInstall(page);
});

test('each rbd-mq registers in the cluster’s etcd', async () => {
  for (const address of await replicaAddresses('rbd-mq'))
    await expect.poll(() => etcdctl('get --prefix /rainbond/discover/rainbond_mq')).toContain(`${address}:6300`);
});

test('each rbd-api reads from the cluster’s etcd and writes to MySQL', async () => {
  for (const address of await replicaAddresses('rbd-api')) {
    const name = `team${randomUUID().slice(0, 8)}`;
    const request = (rest: string) => lab.ssh('node1', `curl -sS --fail-with-body -m 30 http://${address}:8888${rest}`);
    await etcdctl(`put /event/instance/lab '"${name}"'`);
    expect(await request('/v1/etcd/event-log/instances')).toContain(name);
    await request(`/v2/tenants --json '${JSON.stringify({ eid: 'lab', tenant_name: name, namespace: name })}'`);
    expect(await sql('SELECT name FROM region.tenants')).toContain(name);
  }
});

test('the cluster page reports a healthy Rainbond', async () => {
  await page.goto(`${plan}/cluster`);
  for (const id of ['kubernetes-api', 'database', 'rainbond-console'])
    await expect(page.locator(`[data-capability="${id}"]`), id).toContainText('Up');
  await expectNoDiagnoses(page);
});

test('uninstalls Rainbond and the metrics API that its operator registered', async () => {
  expect(await kubectl('get apiservices')).toContain('rbd-system/metrics-server');
  await page.goto(`${plan}/cluster`);
  await uninstallRainbond(page, 'by-hand', 'node1', 1);
  expect(await kubectl('get apiservices')).not.toContain('rbd-system');
});
