import { expect, type Page, test } from '@playwright/test';
import { openTab } from './testing/cluster-page';
import { type RunningConsole, startConsole } from './testing/console';
import {
  createOwner,
  install,
  openStep,
  pageErrors,
  planAddress,
  planForLab,
  replaceAcceptedHostKey,
  review,
  waitForSave,
} from './testing/journey';
import { type LabFacts, lab } from './testing/lab';
import { screenshotVariants } from './testing/looks';
import { expectAsModelled, measureWritePause } from './testing/model';
import { startCommitting, whilePoweredOff } from './testing/mysql';
import { startWithTypedName } from './testing/operations';
import { choose } from './testing/rainbond';
import { expectRunSuccess } from './testing/run-log';
import type { Writer } from './testing/writer';

/**
 * Tests semi-synchronous MySQL on node1 and node2. A client on node3 commits as Rainbond does, and must lose no
 * acknowledged write in any failure.
 */
test.describe.configure({ mode: 'serial' });
test.skip(process.env.SLIPWAY_E2E_MYSQL !== '1', 'runs as a scenario: see e2e/scenarios.ts');

let facts: LabFacts;
let running: RunningConsole;
let page: Page;
let errors: string[];
let plan = '';

test.beforeAll(async ({ browser }) => {
  await lab.run('bundle', 'standin', 'mysql');
  facts = await lab.fresh(3);
  running = await startConsole();
  page = await browser.newPage();
  errors = pageErrors(page);
});
test.afterAll(() => lab.end(running, page));

const stateOf = (host: string) => lab.ssh(host, 'cat /var/lib/slipway/mysql/state').catch(String);
const sql = (host: string, statements: string) =>
  lab.ssh(
    'node3',
    `export KUBECONFIG=/etc/kubernetes/admin.conf
     kubectl -n slipway-database exec -i "$(kubectl -n slipway-database get pods -l app=mysql --field-selector spec.nodeName=${host} -o name)" -c keeper -- \\
       mysql --no-defaults -S /run/mysqld/mysqld.sock -N <<< "${statements}"`,
  );

async function whole(primary: string, replica: string): Promise<void> {
  await expect(async () => {
    expect(await sql(primary, 'SELECT @@read_only, @@rpl_semi_sync_source_enabled')).toBe('0\t1\n');
    expect(
      await sql(
        replica,
        'SELECT @@super_read_only, service_state FROM performance_schema.replication_connection_status',
      ),
    ).toBe('1\tON\n');
    expect(await stateOf(replica)).toMatch(/^follows/);
  }).toPass({ timeout: 8 * 60_000, intervals: [2_000] });
}

/** Waits for this many ready pods. The cluster page uses the same number for plans with Rainbond. */
async function ready(count: number): Promise<void> {
  const said = () =>
    lab.kubectl('node3', "-n slipway-database get daemonset mysql -o 'jsonpath={.status.numberReady}'");
  await expect.poll(said).toBe(String(count));
}

async function openSwitch(): Promise<void> {
  await page.goto(`${plan}/cluster/maintenance`);
  await page.getByRole('link', { name: 'Switch MySQL…' }).click();
  await page.waitForURL(/switch-mysql/);
}

/**
 * Switches the primary to the host that the page proposes.
 *
 * @param gone the host that is powered off
 */
async function switchTo(host: string, gone?: string): Promise<void> {
  await openSwitch();
  if (gone) {
    await expect(
      page.getByText(new RegExp(`^${gone} can’t be reached over SSH .* may still be accepting writes`)),
    ).toBeVisible();
    await page.getByRole('checkbox', { name: /^The other host is powered off/ }).check();
  }
  await startWithTypedName(page, 'Switch MySQL…', 'lab', `Make ${host} primary`);
  await expectRunSuccess(page, page.getByText(`${host} is now the MySQL primary`));
}

async function committing(what: string, work: (writer: Writer) => Promise<void>): Promise<void> {
  const writer = await startCommitting(facts, 'node3');
  await writer.goesOn();
  await work(writer).catch(async (error: unknown) => {
    console.log(await stateOf('node1'), await stateOf('node2'));
    throw error;
  });
  await writer.goesOn();
  const { silentMs, acknowledged, lost } = await writer.stop();
  console.log(`${what}: ${silentMs} ms without writes, ${acknowledged} acknowledged`);
  expect(lost).toEqual([]);
}

test('installs the MySQL pair from the editor', async () => {
  await createOwner(page, running.ownerLink);
  await planForLab(page, facts);
  plan = planAddress(page);
  await openStep(page, 'Database');
  await choose(page, /^Database$/, /^MySQL on two hosts/);
  await page.getByRole('radio', { name: /^Semi-synchronous/ }).check();
  for (const [role, host] of Object.entries({ 'Primary on': 'node1', 'Replica on': 'node2' }))
    for (const { name } of facts.hosts)
      await page
        .getByRole('group', { name: role })
        .getByRole('checkbox', { name })
        .setChecked(name === host);
  await waitForSave(page);
  await screenshotVariants(page, 'lab-mysql-pair-form', () => expect(page.getByRole('checkbox').first()).toBeVisible());
  await review(page);
  await install(page);
  await expectRunSuccess(page, page.getByText('Kubernetes is running on 3 nodes'));
  await whole('node1', 'node2');
});

test('a switchover updates the plan, and a later install changes nothing', async () => {
  await openSwitch();
  await screenshotVariants(page, 'lab-mysql-switch', () => expect(page.locator('main h2').first()).toBeVisible());
  await page.setViewportSize({ width: 1440, height: 900 });
  await committing('a hand-over', () => switchTo('node2'));
  await whole('node2', 'node1');
  await ready(2);
  await page.goto(`${plan}/cluster`);
  await expect(page.getByText('The plan was changed after it was installed')).toHaveCount(0);
  await openTab(page, 'Hosts');
  await expect(page.locator('[data-node="node1"]')).toContainText('MySQL replica');
  await page.goto(plan);
  await openStep(page, 'Database');
  await expect(page.getByRole('group', { name: 'Primary on' }).getByRole('checkbox', { name: 'node2' })).toBeChecked();
  await review(page);
  await install(page);
  await expectRunSuccess(page, page.getByText('No changes were needed'));
});

test('a primary failure blocks writes until promotion, and the old primary rejoins as a replica', async () => {
  await committing('the primary is lost', async (writer) => {
    await whilePoweredOff(['node2'], async () => {
      await expectAsModelled(page, 'node2', 'powered-off', { database: await measureWritePause(writer.last) });
      await expect.poll(() => stateOf('node1')).toMatch(/^reads only/);
      await switchTo('node1', 'node2');
      await writer.goesOn();
      // Simulate a week-long outage: the binary logs needed to catch up have expired.
      await sql('node1', 'FLUSH LOCAL BINARY LOGS; PURGE BINARY LOGS BEFORE NOW() + INTERVAL 1 MINUTE');
    });
    await whole('node1', 'node2');
  });
  expect(await sql('node2', 'SELECT state FROM performance_schema.clone_status')).toBe('Completed\n');
});

test('losing the replica blocks commits until the primary runs alone, and a new host replicates', async () => {
  await committing('the replica is lost', async (writer) => {
    await lab.run('down', 'node2');
    await expectAsModelled(page, 'node2', 'lost', { database: await measureWritePause(writer.last) });
    await expect.poll(() => stateOf('node1')).toMatch(/^holds commits back/);
    await ready(0);
    await switchTo('node1', 'node2');
    await writer.goesOn();
    await ready(1);
  });
  await lab.run('up', 'node2');
  facts = await lab.facts(3);
  await replaceAcceptedHostKey(page, facts, 'node2');
  await review(page);
  await install(page);
  await expectRunSuccess(page, page.getByText('Kubernetes is running on 3 nodes'));
  await whole('node1', 'node2');
});

test('a partitioned primary steps down on reconnecting and preserves its unreplicated data', async () => {
  await committing('the primary is cut off', async (writer) => {
    const password = atob(
      await lab.kubectl('node3', "-n slipway-database get secret mysql -o 'jsonpath={.data.rainbond}'"),
    );
    // Commit locally once the host is disconnected, so that the transaction never reaches the replica.
    await lab.ssh(
      'node1',
      `systemd-run --quiet bash -c 'while timeout 3 bash -c ": < /dev/tcp/${facts.hosts[2]?.address}/22"; do sleep 1; done
       MYSQL_PWD=${password} nsenter -m -t "$(pgrep -x mysqld)" /usr/bin/mysql --no-defaults -h 127.0.0.1 -u rainbond -e "CREATE TABLE console.apart (id INT)" && touch /run/acknowledged'`,
    );
    await lab.run('cut', 'node1');
    await switchTo('node2', 'node1');
    await writer.goesOn();
    await lab.run('heal', 'node1');
    await whole('node2', 'node1');
  });
  expect(
    await lab.ssh('node1', 'ls /run/acknowledged /var/lib/slipway/mysql/set-aside/console/apart.ibd -d || true'),
  ).toBe('/var/lib/slipway/mysql/set-aside/console/apart.ibd\n');
  expect(await sql('node1', "SHOW TABLES IN console LIKE 'apart'")).toBe('');
});

test('the pair recovers automatically after both hosts lose power', async () => {
  await committing('both are off', async () => {
    await whilePoweredOff(['node1', 'node2'], () => expect.poll(() => lab.apiReady(facts)).toBe(false));
    await whole('node2', 'node1');
  });
});

test('backs up MySQL and restores it on both hosts', async () => {
  await sql('node2', 'CREATE TABLE console.teams (id INT PRIMARY KEY); INSERT INTO console.teams VALUES (1)');
  await page.goto(`${plan}/cluster/backups`);
  await page.getByRole('link', { name: 'Back up MySQL…' }).click();
  await page.getByRole('button', { name: 'Back up now' }).click();
  await expectRunSuccess(page, page.getByText('Backup saved in Slipway'));
  await sql('node2', 'UPDATE console.teams SET id = 2');
  await page.goto(`${plan}/operations/restore-mysql`);
  await startWithTypedName(page, 'Restore MySQL…', 'lab', 'Restore lab');
  await expectRunSuccess(page, page.getByText('MySQL restored from the backup'));
  for (const host of ['node1', 'node2']) expect(await sql(host, 'SELECT id FROM console.teams')).toBe('1\n');
});

test('in asynchronous mode, the primary accepts writes after losing its replica', async () => {
  await page.goto(plan);
  await openStep(page, 'Database');
  await page.getByRole('radio', { name: /^Asynchronous/ }).check();
  await waitForSave(page);
  await review(page);
  await install(page);
  await expectRunSuccess(page, page.getByText('Kubernetes is running on 3 nodes'));
  await committing('an asynchronous replica is lost', (writer) =>
    whilePoweredOff(['node1'], async () => {
      await expectAsModelled(page, 'node1', 'powered-off', { database: await measureWritePause(writer.last) });
      await expect.poll(() => lab.nodes('node3').catch(String)).toContain('node1 NotReady');
      await writer.goesOn();
    }),
  );
  expect(errors.filter((error) => !/WebSocket|ERR_CONNECTION|Failed to fetch|net::/.test(error))).toEqual([]);
});
