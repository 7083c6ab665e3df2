import { expect, type Page, test } from '@playwright/test';
import { outageMs, startPolling } from '../bench/parts/outage';
import type { Drill } from '../lib/operations/drill/drills';
import type { ProbeName } from '../lib/operations/drill/measurement';
import { loginOf, signIn as signInToRainbond } from './smoke/ready';
import { lowerCpuRequests } from './smoke/storage';
import { type RunningConsole, startConsole } from './testing/console';
import {
  createOwner,
  field,
  install,
  openStep,
  planAddress,
  review,
  signIn,
  templateForLab,
  waitForSave,
} from './testing/journey';
import { type LabFacts, lab } from './testing/lab';
import { saveScreenshot } from './testing/looks';
import { moveVipsAndPrimaryTo, startWriters } from './testing/lost-host';
import { exportedPlan } from './testing/model';
import { waitForMysqlGroup } from './testing/mysql';
import { startWithTypedName } from './testing/operations';
import { livePods } from './testing/placement';
import {
  applicationVip,
  bundleWithRainbond,
  choose,
  sharedClass,
  storageForRainbond,
  waitForRainbondInstall,
} from './testing/rainbond';
import { expectRunSuccess, failureOf } from './testing/run-log';
import { expectNoLostWrites } from './testing/writer';

/** Failure drills on the three-host Rainbond template. SLIPWAY_E2E_PLAN reuses a cluster and skips killing Slipway. */
test.describe.configure({ mode: 'serial' });

const kept = process.env.SLIPWAY_E2E_PLAN;
const slowly = { timeout: 10 * 60_000, intervals: [2_000] };
/** The drill and the test both sample with timeouts of up to 3 s, at each end of an outage. */
const agreementSeconds = 8;

let facts: LabFacts;
let running: RunningConsole | undefined;
let page: Page;
let plan = kept ?? '';

test.beforeAll(async ({ browser }) => {
  test.setTimeout(45 * 60_000);
  page = await browser.newPage();
  if (kept) {
    facts = await lab.facts(3);
    return signIn(page, new URL(kept).origin);
  }
  await bundleWithRainbond('mysql');
  facts = await lab.fresh(3);
  running = await startConsole();
  await createOwner(page, running.ownerLink);
  await templateForLab(page, facts, 'lab', applicationVip(facts));
  await openStep(page, 'Rainbond');
  await field(page, 'rainbond.installVersion').fill('v6.9.3-release');
  await openStep(page, 'Storage');
  await choose(page, /^Storage$/, /^Existing StorageClass/);
  await field(page, 'storage.name').fill(sharedClass);
  await waitForSave(page);
  await review(page);
  await install(page);
  plan = planAddress(page);
  console.log(`SLIPWAY_E2E_PLAN=${plan} SLIPWAY_DATA=${running.dataDir}`);
  await storageForRainbond();
  await lowerCpuRequests();
  await waitForRainbondInstall(page, 30);
  await page.getByRole('link', { name: 'Test failover' }).click();
  await expect(page.getByRole('heading', { name: 'Failure drill for lab' })).toBeVisible();
});
test.afterAll(async () => {
  if (!kept) await lab.end(running, page);
});

const address = (host: string, minutes: number, urls = '') =>
  `${plan}/operations/drill?only=${host}&minutes=${minutes}&urls=${encodeURIComponent(urls)}&accept=yes`;

async function reviewDrill(host: string, minutes: number, urls = ''): Promise<void> {
  // The health status may still reflect the previous test.
  await expect(async () => {
    await page.goto(address(host, minutes, urls));
    await expect(page.getByRole('button', { name: 'Start drill…' })).toBeEnabled({ timeout: 5_000 });
  }).toPass(slowly);
  await saveScreenshot(page, 'lab-drill-review-en-light');
}

async function startDrill(): Promise<void> {
  const { name } = await exportedPlan(page);
  await startWithTypedName(page, 'Start drill…', name, `Start the drill on ${name}`);
}

async function reportOfRun(): Promise<Drill> {
  const link = page.getByRole('region', { name: 'Acceptance report' }).getByRole('link', { name: 'English' });
  const url = new URL((await link.getAttribute('href')) ?? '', page.url());
  url.searchParams.set('format', 'json');
  const report: Drill = await (await page.request.get(url.href)).json();
  console.log(JSON.stringify(report.measurements));
  return report;
}

const isCutOff = async (host: string) => {
  const ping = `ping -c 3 -i 0.3 -W 1 ${facts.hosts.find(({ name }) => name === host)?.address} > /dev/null || echo silent`;
  return (await lab.ssh('node3', ping)).includes('silent');
};

async function expectNothingLeft(host: string): Promise<void> {
  expect(await lab.ssh(host, 'iptables-save; ip6tables-save; ls /run/systemd/system')).not.toMatch(/slipway.drill/i);
  await expect.poll(() => lab.kubectl(host, 'get pods,pvc,ingress -A')).not.toMatch(/slipway-(drill|proof)/);
  await waitForMysqlGroup(facts);
}

test('a drill matches independent probes, and the host reconnects while Slipway is down', async () => {
  await moveVipsAndPrimaryTo(facts, 'node1');
  await reviewDrill('node1', 3);
  await startDrill();
  const writers = await startWriters(facts, 'node3');
  const url = `http://${applicationVip(facts)}:7070/console/config/info`;
  const polling = startPolling([{ name: 'console', url, good: (body) => body.includes('is_user_register') }], 1000);
  try {
    await expect.poll(async () => (await failureOf(page).isVisible()) || isCutOff('node1'), slowly).toBe(true);
    expect(await failureOf(page).allInnerTexts()).toEqual([]);
    await running?.kill();
    await expect.poll(() => isCutOff('node1'), slowly).toBe(false);
    await running?.restart();
    await page.reload();
    await expectRunSuccess(page, page.getByText('The drill has finished'));
  } finally {
    await polling.stop();
  }
  const silent = {
    api: await expectNoLostWrites(writers.api, 'the API'),
    database: await expectNoLostWrites(writers.database),
  };
  const { result, measurements, href } = await reportOfRun();
  expect(result).toBe('passed');
  const { probes = [], cutAt = 0, reconnected = 0 } = measurements[0] ?? {};
  expect(probes.map(({ probe }) => probe)).toEqual(['api', 'database', 'volume', 'registry', 'console', 'application']);
  const outages = (name: ProbeName) => probes.find(({ probe }) => probe === name)?.outages ?? [];
  for (const name of ['api', 'database'] as const) {
    const longest = Math.max(0, ...outages(name).map(([from, to]) => to - from));
    expect(longest, name).toBeGreaterThan(0);
    expect(Math.abs(longest - silent[name] / 1000), name).toBeLessThan(agreementSeconds);
  }
  // The drill and the test may see different requests fail, so compare the Rainbond console's total downtime.
  const during = (polling.samples.console ?? []).filter(({ sent }) => sent < cutAt + reconnected * 1000);
  const downtime = probes.find(({ probe }) => probe === 'console')?.downtime ?? Number.NaN;
  const failed = during.filter(({ sent, good }) => !good && sent > cutAt - 3000).length;
  console.log(
    `console: ${downtime} s by the drill; ${failed} requests failed, the last after ${outageMs(during, cutAt)} ms`,
  );
  expect(downtime).toBeGreaterThan(failed - agreementSeconds);
  expect(downtime).toBeLessThan((outageMs(during, cutAt) ?? 0) / 1000 + agreementSeconds);
  await saveScreenshot(page, 'lab-drill-passed-en-light');
  await page.goto(new URL(`${href}?language=zh`, plan).href);
  await expect(page.getByRole('heading', { name: 'lab 高可用验收报告' })).toBeVisible();
  await page.screenshot({ path: 'screenshots/lab-drill-report-zh-light.png', fullPage: true });
  await expectNothingLeft('node1');
});

test('a drill fails if the virtual IPs don’t fail over, and skips the next host', async () => {
  await moveVipsAndPrimaryTo(facts, 'node1');
  const signal = (name: string) =>
    Promise.all(['node2', 'node3'].map((host) => lab.ssh(host, `systemctl kill --signal=${name} keepalived`)));
  // A suspended Keepalived is still reported as active.
  await signal('STOP');
  try {
    await reviewDrill('node1,node2', 1);
    await startDrill();
    await expect(failureOf(page)).toContainText('api: no failover while node1 was cut off', slowly);
  } finally {
    await signal('CONT');
  }
  await saveScreenshot(page, 'lab-drill-failed-en-light');
  const { result, measurements, href } = await reportOfRun();
  expect([result, measurements.map(({ host }) => host)]).toEqual(['failed', ['node1']]);
  await page.goto(new URL(href, plan).href);
  await expect(page.getByRole('row', { name: /^Kubernetes API/ })).toContainText('No failover');
  await page.screenshot({ path: 'screenshots/lab-drill-report-failed-en-light.png', fullPage: true });
  await expectNothingLeft('node1');
});

// This test hardcodes no plan or host names, so that it can also run on the smoke scenario's cluster.
test('reviews name an application, and a drill compares its URL with the prediction @applications', async () => {
  const entry = applicationVip(facts);
  const login = await loginOf(page, new URL(plan).origin, plan.split('/').at(-1) ?? '');
  const application = await (await signInToRainbond(entry, login)).deploy('drilled');
  await application.write('drilled');
  const host = (await livePods('node1', `service_alias=${application.alias}`))[0]?.host ?? '';
  const url = `http://${application.host}/`;
  const named = page.getByRole('listitem').locator('strong', { hasText: /drilled.*server/ });
  for (const operation of ['restart-hosts?only', 'remove-host?host']) {
    await page.goto(`${plan}/operations/${operation}=${host}`);
    await expect(named, operation).toBeVisible();
    await saveScreenshot(page, `lab-${operation.split('?')[0]}-applications-en-light`);
  }
  await reviewDrill(host, 3, url);
  await expect(named).toBeVisible();
  await startDrill();
  const polling = startPolling(
    [{ name: 'own', url: `http://${entry}/`, host: application.host, good: (body) => body === 'drilled' }],
    1000,
  );
  await expectRunSuccess(page, page.getByText('The drill has finished')).finally(polling.stop);

  const { measurements, href } = await reportOfRun();
  const { urls = [], cutAt = 0, reconnected = 0 } = measurements[0] ?? {};
  expect(urls).toMatchObject([
    { url, components: [expect.stringContaining('drilled')], result: expect.stringMatching(/^(recovered|slow)$/) },
  ]);
  const { predicted, downtime } = urls[0] ?? {};
  const during = (polling.samples.own ?? []).filter(({ sent }) => sent < cutAt + reconnected * 1000);
  console.log(
    `${url}: predicted ${predicted} s; ${downtime} s by the drill, ${outageMs(during, cutAt)} ms by the test`,
  );
  expect(predicted).toBeGreaterThan(0);
  expect(downtime).toBeGreaterThan(0);
  await page.goto(new URL(`${href}?language=en`, plan).href);
  await expect(page.getByRole('row', { name: /^URL 1/ })).toContainText(`Up to ${predicted} s`);
  await saveScreenshot(page, 'lab-drill-report-applications-en-light', { fullPage: true });
  await application.remove();
});

test('refuses a drill while a host is down', async () => {
  await lab.run('cut', 'node3');
  try {
    await page.goto(address('node1', 1));
    await expect(page.getByText(/unhealthy hosts first|needs a healthy cluster|doesn’t answer/).first()).toBeVisible();
    await expect(page.getByRole('button', { name: 'Start drill…' })).toBeDisabled();
  } finally {
    await lab.run('heal', 'node3');
  }
});
