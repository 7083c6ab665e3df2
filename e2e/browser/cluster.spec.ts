import { createHash, randomUUID } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { expect, type Page, test } from '@playwright/test';
import type { Client } from 'pg';
import { cluster as clusterAnswer } from '../../app/api/v1/answers';
import { deploy, localVolume, manySamples } from '../../lib/cluster/applications/testing';
import { fakeNode, fakePod, paths } from '../../lib/cluster/testing';
import { TestS3 } from '../../lib/operations/snapshots/copies/testing/s3';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { installFixes } from '../../lib/plan/releases/install-fixes';
import { fakeRunbook } from '../../lib/runs/testing/fake-runbook';
import { folderOf, newSnapshot } from '../../lib/store/snapshots';
import { unpack } from '../../lib/support/testing/unpack';
import { refusedChanges } from '../day-two/refused-changes';
import { openTab } from '../testing/cluster-page';
import { type RunningConsole, startConsoleWithDatabase } from '../testing/console';
import { type FakeCluster, fakeCluster, password } from '../testing/fake-cluster';
import { createOwner, importPlan, newCredential, openStep, pageErrors, reload } from '../testing/journey';
import { createAxeBuilder, saveScreenshot, screenshotVariants } from '../testing/looks';

/** Tests that the cluster page shows live data, read over SSH from a fake API server. */
let database: Client;
let running: RunningConsole;
let fake: FakeCluster;
let page: Page;
let errors: string[];
let planId = '';
let installed = false;

test.describe.configure({ mode: 'serial' });
test.beforeAll(async ({ browser }) => {
  fake = await fakeCluster();
  ({ running, database } = await startConsoleWithDatabase());
  page = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
  errors = pageErrors(page);
  await createOwner(page, running.ownerLink);
  await importPlan(page, running.url, planToYaml(fake.plan));
  planId = /plans\/([0-9a-f-]{36})/.exec(page.url())?.[1] ?? '';
  await openStep(page, 'Hosts');
  await newCredential(page, { name: 'ops', password });
  await expect(page.getByText(/^Saved .* · revision \d+$/)).toBeVisible();
  for (const { port, pinned } of fake.hosts)
    await database.query(
      `INSERT INTO host_key (way, address, port, key_type, fingerprint, key, accepted_by) VALUES ('', '127.0.0.1', $1, $2, 'x', $3, 'test')`,
      [port, pinned.type, pinned.key],
    );
});
test.afterAll(async () => {
  await running?.stop(page);
  await fake?.close();
});
test.afterEach(() => {
  // The browser logs the expected 403 responses as errors.
  expect(errors.filter((error) => !error.includes('status of 403'))).toEqual([]);
});

const open = async (tab = '', language = 'en') => {
  await page.context().addCookies([{ name: 'slipway-language', value: language, url: running.url }]);
  await page.goto(`${running.url}/plans/${planId}/cluster${tab && `/${tab}`}`);
};
const axe = async () => {
  const { violations } = await createAxeBuilder(page).analyze();
  expect(violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id} at ${target.join(' ')}`))).toEqual([]);
};
const capability = (id: string) => page.locator(`[data-capability="${id}"]`);

/** Records a successful install run with the fake cluster's kubeconfig as its output. */
async function install(): Promise<void> {
  if (installed) return;
  installed = true;
  process.env.SLIPWAY_DATA = running.dataDir;
  const { seal } = await import('../../lib/store/seal');
  // Any password credential works for the fake database.
  const { rows: credentials } = await database.query<{ id: string }>('SELECT id FROM credential LIMIT 1');
  const { rows } = await database.query<{ number: number; document: { database: object } }>(
    'SELECT number, document FROM plan_revision WHERE plan_id = $1 ORDER BY number DESC LIMIT 1',
    [planId],
  );
  const newest = rows[0];
  if (!newest) throw new Error('the plan has no revision');
  const document = { ...newest.document, database: { ...newest.document.database, credential: credentials[0]?.id } };
  await database.query('UPDATE plan_revision SET document = $3 WHERE plan_id = $1 AND number = $2', [
    planId,
    newest.number,
    JSON.stringify(document),
  ]);
  const runbook = fakeRunbook([{ id: 'kubeadm-init/node-1' }], {
    fixes: [...installFixes],
    watch: { kubeconfigOutput: 'admin-kubeconfig', namespaces: [], rainbond: false },
  });
  const runId = randomUUID();
  await database.query(
    `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by, started_at, finished_at)
     VALUES ($1, $2, 1, $3, 'install', $4, '', 'succeeded', 'test', now() AT TIME ZONE 'utc' - interval '724 s', now() AT TIME ZONE 'utc')`,
    [runId, planId, newest.number, JSON.stringify(runbook)],
  );
  await database.query(`INSERT INTO run_value (run_id, key, sealed, secret) VALUES ($1, $2, $3, true)`, [
    runId,
    'output:admin-kubeconfig',
    seal(fake.api.kubeconfig(`https://198.51.100.100:6443`)),
  ]);
}

test('shows no cluster link or status before a successful install', async () => {
  await open();
  await expect(page.getByText('No cluster yet')).toBeVisible();
  const stages = page.getByRole('navigation', { name: 'Stages of this plan' });
  await expect(stages.getByRole('link', { name: 'Cluster' })).toHaveCount(0);
  await expect(stages.getByText('Cluster')).toBeVisible();
  await expect(page.locator('[data-capability]')).toHaveCount(0);
});

test('shows each capability’s live status and fault tolerance', async () => {
  await install();
  await open();
  const stages = page.getByRole('navigation', { name: 'Stages of this plan' });
  await expect(stages.getByRole('link', { name: 'Cluster' })).toHaveAttribute('aria-current', 'page');
  await expect(page.locator('[data-capability]')).toHaveCount(9);
  for (const [id, detail] of [
    ['kubernetes-api', /3 of 3, p99 \d+\sms/],
    ['etcd-quorum', '3 of 3 voting, quorum 2'],
    ['application-entry', /5 ports open/],
    ['scheduling', /1\d\.\d of 24 vCPU requested/],
    ['builds', '3 of 3 rbd-chaos'],
    ['storage-io', '2 of 2 PVCs bound'],
    ['registry', /198\.51\.100\.52:5000, \d/],
    ['database', '198.51.100.50:3306, 0.8 ms'],
    ['rainbond-console', '2 of 2 ready'],
  ] as const) {
    await expect(capability(id), id).toContainText(detail, { timeout: 40_000 });
    await expect(capability(id), id).toContainText('Up');
  }
  await expect(capability('kubernetes-api')).toContainText('survives the loss of any 1 host');
  await expect(capability('database')).toContainText('as declared');
  await expect(page.locator('[data-component="rbd-mq"]')).toContainText('one replica');
  await expect(page.locator('[data-point="local-volume"]')).toContainText('rbd-monitor');
  await expect(page.getByRole('link', { name: 'http://224.0.0.101:7070' })).toBeVisible();
  await openTab(page, 'Hosts');
  await expect(page.locator('[data-node="node-1"]')).toContainText('36%', { timeout: 40_000 });
});

test('lists the fixes missing from a cluster installed by an earlier release, with a review link', async () => {
  await install();
  const record = (fixes: readonly string[]) =>
    database.query('UPDATE run SET runbook = runbook || $2::jsonb WHERE plan_id = $1', [planId, { fixes }]);
  const notice = page.getByRole('status').filter({ hasText: '1 fix is available for this cluster' });
  await record(installFixes.filter((fix) => fix !== 'open-files'));
  await open();
  await expect(notice).toContainText('Containers can open more than 1,024 files');
  await axe();
  await notice.getByRole('link', { name: 'Review the install' }).click();
  await page.waitForURL(/\/review$/);
  await expect(page.getByText('1 fix is available for this cluster')).toBeVisible();
  await record(installFixes);
  await open();
  await expect(capability('kubernetes-api')).toBeVisible();
  await expect(notice).toHaveCount(0);
});

test('the HTTP API returns the same status as the cluster page', async () => {
  const response = await page.request.get(`${running.url}/api/v1/plans/${planId}/cluster`);
  const now = clusterAnswer.parse(await response.json());
  expect(now.api).toMatchObject({ state: 'answering', problem: '' });
  expect(now.nodes.map(({ ready }) => ready)).toEqual(fake.hosts.map(() => 'ready'));
  expect(now.capabilities).toContainEqual({ id: 'kubernetes-api', state: 'up' });
});

test('offers status and uninstall when the install failed after the nodes became Ready', async () => {
  await install();
  await database.query(`UPDATE run SET state = 'failed' WHERE plan_id = $1`, [planId]);
  await database.query(
    `INSERT INTO attempt (run_id, step_id, number, state) SELECT id, 'verify-nodes/node-1', 1, 'succeeded' FROM run WHERE plan_id = $1`,
    [planId],
  );
  await open();
  await expect(page.getByText('The install isn’t finished')).toBeVisible();
  await expect(page.getByRole('link', { name: 'Open run 1' })).toHaveAttribute('href', /\/runs\/1$/);
  await expect(capability('kubernetes-api')).toContainText('Up', { timeout: 40_000 });
  await expect(page.getByText(/certificates valid until \d{4}-/)).toBeVisible();
  await saveScreenshot(page, 'cluster-unfinished-en-light-1440');
  await axe();
  await openTab(page, 'Maintenance');
  await expect(page.getByRole('link', { name: /^Uninstall Rainbond/ })).toBeVisible();
  await database.query(`UPDATE run SET state = 'succeeded' WHERE plan_id = $1`, [planId]);
});

const tabs = {
  overview: () => page.locator('.react-flow__node-host').first(),
  applications: () => page.getByRole('row', { name: /^work-0/ }),
  hosts: () => page.locator('[data-node="node-1"]').filter({ hasText: '36%' }),
  backups: () => page.locator('main section').first(),
  maintenance: () => page.locator('main li time').first(),
  activity: () => page.locator('a[href$="/runs/1"]', { hasText: /Install|安装/ }),
};
for (const [language, scheme, width, height] of [
  ['en', 'light', 1440, 900],
  ['zh', 'dark', 1280, 800],
  ['en', 'dark', 1280, 800],
] as const) {
  test(`every cluster tab is keyboard accessible, with no axe violations or overflow: ${language}, ${scheme}`, async () => {
    test.setTimeout(300_000);
    await install();
    await page.emulateMedia({ colorScheme: scheme });
    await page.setViewportSize({ width, height });
    await open('', language);
    await expect(page.locator('html')).toHaveAttribute('data-theme', scheme);
    await expect(page.locator('[data-capability] [data-state="up"]')).toHaveCount(9, { timeout: 60_000 });
    for (const [index, [name, content]] of Object.entries(tabs).entries()) {
      const link = page.locator('main nav a').nth(index);
      await link.press('Enter');
      await expect(link).toHaveAttribute('aria-current', 'page');
      await expect(content(), name).toBeVisible({ timeout: 60_000 });
      await saveScreenshot(page, `cluster-${name}-${language}-${scheme}-${width}`);
      expect(await page.locator('main > .body').evaluate((body) => body.scrollWidth - body.clientWidth), name).toBe(0);
      await axe();
    }
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.emulateMedia({ colorScheme: 'light' });
  });
}

test('adding a host on the Hosts tab offers to install it', async () => {
  await install();
  const { revision } = (await database.query('SELECT revision FROM plan WHERE id = $1', [planId])).rows[0];
  await open('hosts');
  await expect(tabs.hosts()).toBeVisible({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Add a host…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Add a host' });
  await dialog.getByLabel('New host’s name').fill('node-1');
  await dialog.getByLabel('SSH address').fill('127.0.0.4');
  await dialog.getByLabel('Internal address').press('Enter');
  await expect(dialog.getByText(/^Enter an unused host name/)).toBeVisible();
  await saveScreenshot(page, 'cluster-add-host-en-light');
  await dialog.getByLabel('New host’s name').fill('node-4');
  await dialog.getByRole('button', { name: 'Add to the plan' }).click();
  await expect(page.getByText('node-4 is in the plan but not installed yet')).toBeVisible();
  await expect(page.getByRole('link', { name: 'Install the new host…' })).toHaveAttribute('href', /\/review$/);
  const saved = await (await page.request.get(`${running.url}/api/v1/plans/${planId}`)).json();
  expect(saved.plan.hosts.at(-1)).toMatchObject({ name: 'node-4', roles: ['worker'] });

  await page.goto('about:blank');
  await database.query('UPDATE plan SET revision = $2 WHERE id = $1', [planId, revision]);
  await database.query('DELETE FROM plan_revision WHERE plan_id = $1 AND number > $2', [planId, revision]);
});

test('the Activity filter finds a failed run beyond the first page', async () => {
  await install();
  await database.query(
    `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by, created_at, started_at, finished_at)
     SELECT gen_random_uuid(), plan_id, n, plan_revision, 'back-up-etcd', '{}', '', CASE n WHEN 2 THEN 'failed' ELSE 'succeeded' END, 'test', at, at, at + interval '18 s'
     FROM run, generate_series(2, 61) n, LATERAL (SELECT created_at + n * interval '1 ms' AS at) times WHERE plan_id = $1`,
    [planId],
  );
  await open('activity');
  const rows = page.locator('main tbody tr');
  await expect(rows).toHaveCount(50);
  await page.getByRole('link', { name: 'Older' }).click();
  await expect(tabs.activity()).toBeVisible();
  await page.getByLabel('Run state').selectOption('failed');
  await page.getByRole('button', { name: 'Filter' }).click();
  await expect(rows).toHaveCount(1);
  await expect(rows.getByRole('link')).toHaveAttribute('href', /\/runs\/2$/);
  await database.query('DELETE FROM run WHERE plan_id = $1 AND number > 1', [planId]);
});

test('updates the page and records an event when the cluster changes', async () => {
  await page.emulateMedia({ colorScheme: 'light' });
  await open();
  await expect(capability('rainbond-console')).toContainText('Up', { timeout: 40_000 });
  fake.shut.add(7070);
  await expect(capability('rainbond-console')).toContainText('Down', { timeout: 12_000 });
  await expect(capability('application-entry')).toContainText('no response on 7070');
  // The console's port alone counts as the console's problem.
  fake.shut.add(443);
  await expect(capability('application-entry')).toContainText('redundancy is reduced');
  await expect(capability('kubernetes-api')).toContainText(/survives the loss of any 1 host$/);
  await saveScreenshot(page, 'cluster-degraded-en-light');
  await expect(page.getByRole('list', { name: 'Recent events' })).toContainText('Rainbond console: down');
  fake.shut.clear();
  await expect(capability('rainbond-console')).toContainText('Up');
});

test('warns while all replicas of a component run on one node', async () => {
  const moveTo = (node: string) =>
    fake.api.show(
      paths.rainbondPods,
      fakePod('rbd-hub-1', { namespace: 'rbd-system', node, labels: { name: 'rbd-hub' } }),
    );
  const point = page.locator('[data-point="one-node"]');
  moveTo('node-1');
  await expect(point).toContainText(/rbd-hub.*node-1/);
  await expect(point).toContainText('Delete one of its pods');
  await expect(page.locator('[data-component="rbd-hub"]')).toContainText('one node');
  await screenshotVariants(page, 'cluster-one-node', () => point.scrollIntoViewIfNeeded());
  await page.setViewportSize({ width: 1440, height: 900 });
  await expect(point).toBeVisible();
  moveTo('node-2');
  await expect(point).toBeHidden();
});

test('guides the user through replacing a failed first host', async () => {
  await install();
  await open();
  fake.api.show(paths.nodes, fakeNode(fake.plan, 0, 'Unknown'));
  const replace = page.getByRole('link', { name: 'Replace node-1…' });
  await expect(replace).toHaveAttribute('href', /remove-host\?host=node-1&gone=yes$/);
  await saveScreenshot(page, 'cluster-lost-host-en-light');
  fake.api.show(paths.nodes, fakeNode(fake.plan, 0));
  await expect(replace).toBeHidden();

  // Simulate the database state after a host removal.
  const { rows } = await database.query<{ revision: number }>('SELECT revision FROM plan WHERE id = $1', [planId]);
  const before = [planId, rows[0]?.revision];
  const runId = randomUUID();
  await database.query(
    `INSERT INTO plan_revision (plan_id, number, document, created_by)
     SELECT plan_id, number + 1, document #- '{hosts,0}', created_by FROM plan_revision WHERE plan_id = $1 AND number = $2`,
    before,
  );
  await database.query('UPDATE plan SET revision = $2 + 1 WHERE id = $1', before);
  await database.query(
    `INSERT INTO run (id, plan_id, number, plan_revision, kind, runbook, runbook_sha256, state, created_by, started_at, finished_at)
     VALUES ($3, $1, 2, $2 + 1, 'remove-host', $4, '', 'succeeded', 'test', now() AT TIME ZONE 'utc', now() AT TIME ZONE 'utc')`,
    [...before, runId, JSON.stringify(fakeRunbook([{ id: 'remove-node/node-2' }], { removes: ['node-1'] }))],
  );
  await open();
  await expect(capability('rainbond-console')).toContainText('Up', { timeout: 40_000 });
  const name = page.getByRole('textbox', { name: 'New host’s name' });
  await page.getByRole('textbox', { name: 'SSH address' }).fill('127.0.0.9');
  await name.fill('node-2');
  await name.press('Enter');
  await expect(page.getByText(/^Enter an unused host name/)).toBeVisible();
  await axe();
  await saveScreenshot(page, 'cluster-successor-en-light');
  await name.fill('node-9');
  await name.press('Enter');
  await expect(page.getByRole('link', { name: 'Install the new host…' })).toBeVisible();

  await page.goto('about:blank');
  await database.query('DELETE FROM run WHERE id = $1', [runId]);
  await database.query('UPDATE plan SET revision = $2 WHERE id = $1', before);
  await database.query('DELETE FROM plan_revision WHERE plan_id = $1 AND number > $2', before);
  await open();
});

test('an authorized user can download the region config, and the download is audited', async () => {
  const kubeconfig = page.getByRole('button', { name: 'Kubeconfig' });
  await expect(kubeconfig).toBeVisible();
  const region = await page.request.get(`${running.url}/api/plans/${planId}/region-config`);
  expect(region.status()).toBe(200);
  expect(await region.text()).toContain('apiAddress: https://198.51.100.101:8443');
  expect(region.headers()['cache-control']).toBe('no-store');
  const { rows } = await database.query(`SELECT 1 FROM audit_event WHERE action = 'region-config.read'`);
  expect(rows).toHaveLength(1);
});

test('the Rainbond uninstall page lists deleted and retained data, and requires the cluster name', async () => {
  await open('maintenance');
  await page.getByRole('link', { name: /^Uninstall Rainbond/ }).click();
  await page.waitForURL(/\/cluster\/uninstall$/);
  const main = page.getByRole('main');
  await expect(main.getByText('2 claims and their data')).toBeVisible();
  await expect(main).toContainText('rainbondclusters.rainbond.io, rbdcomponents.rainbond.io');
  await expect(main).not.toContainText('ciliumnodes.cilium.io');
  await expect(main).toContainText('Databases console, region at 198.51.100.50');
  await expect(main).toContainText('/opt/rainbond on the hosts');
  await page.getByRole('checkbox', { name: /opt.rainbond/ }).click();
  // Toggle the second checkbox while the server is regenerating the scripts.
  const names = page.getByRole('checkbox', { name: /goodrain.me/ });
  await names.click();
  await page.waitForURL(/hosts=yes&names=no$/);
  await names.click();
  await page.waitForURL(/hosts=yes$/);
  await expect(page.getByRole('treeitem', { name: /node-3/ })).toBeVisible();
  await screenshotVariants(page, 'uninstall', () =>
    expect(page.getByRole('treeitem', { name: /node-3/ })).toBeVisible(),
  );
  await expect(main.getByText('2 claims and their data')).toBeVisible();
  await page.getByRole('button', { name: /^Uninstall Rainbond/ }).click();
  const dialog = page.getByRole('dialog', { name: 'Uninstall Rainbond from prod-shanghai' });
  const act = dialog.getByRole('button', { name: 'Uninstall Rainbond from prod-shanghai' });
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await expect(act).toBeDisabled();
  await dialog.getByRole('textbox').fill('prod-shangha');
  await expect(act).toBeDisabled();
  await dialog.getByRole('textbox').fill('prod-shanghai');
  await expect(act).toBeEnabled();
  await axe();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
});

test('enables automatic certificate renewal and shows its schedule', async () => {
  test.setTimeout(300_000);
  await install();
  await open('maintenance');
  const row = page.locator('[data-schedule="renew-certificates"]');
  await expect(row).toContainText('Off. Renew the certificates manually');
  await row.getByRole('checkbox').click();
  await expect(row).toContainText(/Starting \d{4}-\d\d-\d\d \d\d:\d\d, at 03:00/, { timeout: 40_000 });
  await row.getByRole('combobox').click();
  await page.getByRole('option', { name: '05:00' }).click();
  await expect(row).toContainText('at 05:00');
  await reload(page);
  await expect(row.getByRole('checkbox')).toBeChecked();
  await axe();
});

test('copies snapshots to S3 and retrieves a locally deleted snapshot', async () => {
  test.setTimeout(300_000);
  await install();
  const s3 = await TestS3.open();
  try {
    const arriving = await newSnapshot(planId, 'etcd');
    const content = Buffer.alloc(100_000, 7);
    await arriving.write(Buffer.concat([content, createHash('sha256').update(content).digest()]));
    await arriving.end({ scheduled: false, about: { 'etcd-revision': '4711' } });
    await open('backups');
    const card = page.getByRole('region', { name: 'Snapshot copies' });
    // The card appears only if snapshot copies were configured in an earlier release or through the API.
    await expect(card).toHaveCount(0);
    const data = { place: { kind: 'folder', path: running.dataDir } };
    await page.request.put(`${running.url}/api/v1/plans/${planId}/copies`, { data, headers: { origin: running.url } });
    await open('backups');
    await card.getByRole('radio', { name: 'S3' }).click();
    const fields = { Endpoint: s3.endpoint, Region: s3.region, Bucket: s3.bucket, 'Access key': s3.accessKey };
    for (const [label, value] of Object.entries(fields)) await card.getByLabel(label, { exact: true }).fill(value);
    await newCredential(page, { name: 'wrong', password: 'wrong' }, card.getByLabel('Secret key'));
    await card.getByRole('button', { name: 'Test destination' }).click();
    await expect(card.getByText(/The secret key doesn’t match the access key/)).toBeVisible();
    await newCredential(page, { name: 's3', password: s3.secretKey }, card.getByLabel('Secret key'));
    await card.getByRole('button', { name: 'Test destination' }).click();
    await expect(card.getByText(/^Test passed/)).toBeVisible();
    expect(s3.files.size).toBe(0);
    await card.getByRole('button', { name: 'Save' }).click();
    await expect.poll(() => s3.files.size, { timeout: 30_000 }).toBe(2);
    await expect(async () => {
      await reload(page);
      await expect(card.getByText(/^The snapshot is copied/)).toBeVisible({ timeout: 2_000 });
    }).toPass({ timeout: 30_000 });
    expect(await page.content()).not.toContain(s3.secretKey);
    await axe();

    await page.getByRole('button', { name: /^Delete the snapshot from/ }).click();
    await page.getByRole('button', { name: 'Delete snapshot' }).click();
    await expect(page.locator('[data-snapshot]')).toHaveCount(0);
    await expect(async () => {
      await reload(page);
      await expect(page.locator('[data-copy]')).toContainText('4711', { timeout: 2_000 });
    }).toPass({ timeout: 30_000 });
    await saveScreenshot(page, 'cluster-copies-en-light-1440', { fullPage: true });
    await page.getByRole('button', { name: /^Retrieve/ }).click();
    await expect(page.locator('[data-snapshot]')).toContainText('4711');

    await writeFile(`${folderOf(planId)}/${randomUUID()}.json`, '');
    await reload(page);
    await expect(page.getByText('1 backup is damaged')).toBeVisible();
    await saveScreenshot(page, 'cluster-damaged-en-light-1440');
    await page.getByRole('button', { name: /^Delete damaged backup / }).click();
    await page.getByRole('button', { name: 'Delete damaged backup', exact: true }).click();
    await expect(page.getByText('1 backup is damaged')).toBeHidden();
  } finally {
    s3.close();
  }
});

test('rejects plan edits that would break the cluster until they are undone', async () => {
  await open();
  await refusedChanges(page, `${running.url}/plans/${planId}`);
  await open();
  await expect(capability('kubernetes-api')).toContainText('Up');
  await expect(page.getByText('The plan was changed after it was installed')).toHaveCount(0);
});

test('sorts, filters and paginates 2,000 applications', async () => {
  await install();
  await open();
  await expect(capability('scheduling')).toContainText('Up', { timeout: 40_000 });
  const labels = { rainbond_app: 'mall' };
  deploy(fake.api, [
    { name: 'mall-web', labels, on: ['node-1', 'node-2'] },
    { name: 'mall-cart', labels },
    { name: 'mall-orders', labels, kind: 'StatefulSet', volume: { storageClassName: 'nfs-client' } },
    { name: 'mall-files', labels, on: ['node-3'], volume: localVolume('node-3') },
    { name: 'mall-reports', labels, crashing: true },
  ]);
  await openTab(page, 'Applications');
  const search = page.getByRole('searchbox', { name: 'Name or domain' });
  await search.fill('mall');
  await search.press('Enter');
  const rows = page.locator('tbody tr');
  await expect(rows).toHaveText(
    [
      /mall.*Down.*Loses data.*node-3/,
      /reports.*Down.*CrashLoopBackOff/,
      /files.*Loses data.*node-3.*No backup/,
      /orders.*Needs manual action/,
      /cart.*Back within \d+ s/,
      /web.*Keeps running/,
    ],
    { timeout: 40_000 },
  );
  await axe();
  await screenshotVariants(page, 'cluster-applications', () => expect(rows).toHaveCount(6));

  deploy(fake.api, manySamples(2000, ['node-1', 'node-2', 'node-3']));
  await search.fill('service-');
  await search.press('Enter');
  await expect(page.getByText('1–50 of 2,000')).toBeVisible({ timeout: 60_000 });
  await page.getByRole('link', { name: 'Next', exact: true }).click();
  await expect(page.getByText('51–100 of 2,000')).toBeVisible();
  await expect(rows).toHaveCount(50);
});

test('only the background watch remains after leaving the cluster page', async () => {
  await page.goto(`${running.url}/runs`);
  await expect.poll(() => fake.api.watches(paths.pods)).toBe(1);
});

test('shows when the cluster became unreachable and marks its status as unknown', async () => {
  await open();
  await expect(capability('kubernetes-api')).toContainText('Up', { timeout: 40_000 });
  await openTab(page, 'Hosts');
  await expect(page.locator('[data-node="node-1"]')).toContainText('64%');
  await openTab(page, 'Overview');
  await expect(page.locator('[data-component="rbd-mq"]')).toBeVisible();
  await Promise.all(fake.hosts.map((host) => host.close()));
  await expect(page.getByText(/^The Kubernetes API has been unreachable since/)).toBeVisible({ timeout: 60_000 });
  for (const id of ['kubernetes-api', 'etcd-quorum', 'scheduling', 'builds', 'storage-io', 'rainbond-console']) {
    await expect(capability(id), id).toContainText('Unknown', { timeout: 60_000 });
    await expect(capability(id), id).toContainText('unreachable since');
  }
  await axe();
  await saveScreenshot(page, 'cluster-away-en-light-1440');
  await openTab(page, 'Hosts');
  await expect(page.getByRole('region', { name: 'Nodes' })).toContainText('last known state');
});

test('collects a support bundle even when all hosts are unreachable', async () => {
  await install();
  await Promise.all(fake.hosts.map((host) => host.close()));
  await open();
  await expect(capability('kubernetes-api')).not.toContainText('…', { timeout: 60_000 });
  await openTab(page, 'Maintenance');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Collect support bundle' }).click();
  const files = unpack(await readFile(await (await download).path()));
  expect(files['slipway/plan.yaml']).toContain('prod-shanghai');
  expect(files['missing.txt']).toMatch(/^hosts\/node-1\trefused/m);
  await expect(page.getByText(/^Saved \d+ files .* see missing.txt/)).toBeVisible();
});

test('a viewer can see the cluster but can’t download, check for drift or uninstall', async () => {
  await database.query(`UPDATE "user" SET role = 'viewer'`);
  await open();
  await expect(page.locator('[data-capability]')).toHaveCount(9);
  for (const tab of ['Hosts', 'Backups', 'Maintenance'] as const) {
    await openTab(page, tab);
    for (const role of ['link', 'button'] as const)
      await expect(
        page.getByRole(role, { name: /Kubeconfig|Region config|Check for drift|support bundle|…/ }),
        tab,
      ).toHaveCount(0);
  }
  expect((await page.request.get(`${running.url}/api/plans/${planId}/region-config`)).status()).toBe(403);
  const asPage = { headers: { origin: running.url } };
  expect((await page.request.post(`${running.url}/api/plans/${planId}/support-bundle`, asPage)).status()).toBe(403);
  await page.goto(`${running.url}/plans/${planId}/cluster/uninstall`);
  await expect(page.getByText('Your role can’t open this page')).toBeVisible();
});
