import { type Browser, chromium, type Page } from '@playwright/test';
import { loginOf, signIn } from '../e2e/smoke/ready';
import { lowerCpuRequests } from '../e2e/smoke/storage';
import { closeTemplate, installTemplate, openTemplate, type TemplateCluster } from '../e2e/template/cluster';
import { waitUntilWhole } from '../e2e/template/hosts';
import { deployWorkloads, moveVolumesTo, underWrites } from '../e2e/template/workloads';
import { type RunningConsole, startConsole } from '../e2e/testing/console';
import {
  createOwner,
  install,
  planAddress,
  planForLab,
  review,
  signIn as signInToSlipway,
} from '../e2e/testing/journey';
import { lab, labName } from '../e2e/testing/lab';
import { exportedPlan } from '../e2e/testing/model';
import { placeOnePod } from '../e2e/testing/placement';
import {
  applicationVip,
  killUnderLoad,
  planRainbond,
  startMysql,
  startStoppedHost,
  storageForRainbond,
  waitForRainbondInstall,
  waitForRecovery,
} from '../e2e/testing/rainbond';
import { deployReferenceApp, frontPage, longTimeoutPollTarget } from '../e2e/testing/reference-app';
import { applicationOutage } from '../lib/plan/availability/application-outage';
import { browserOptions } from './parts/browser';
import { outageMs, slowestRequestMs, startPolling } from './parts/outage';

/**
 * `./slipway bench outage`: installs Kubernetes and Rainbond's stand-in on three hosts, then kills and restarts each in turn. The host
 * runs one of the reference application's two web replicas, and the only replica of another application. Measures each one's outage at the
 * entry, the console's, the slowest request, and the time until a deployment works again.
 *
 * With LAB_LONGHORN, the cluster is that of the scenario `template`. The killed host then also runs PostgreSQL and a shared volume's NFS
 * server, and the longest time without an acknowledged write is measured for each.
 *
 * SLIPWAY_E2E_PLAN uses a kept cluster instead of installing one. SLIPWAY_E2E_LOST=node2 kills only that host.
 */
const kept = process.env.SLIPWAY_E2E_PLAN;
const seconds = (ms: number | null = null) => (ms === null ? null : Math.round(ms / 100) / 10);

let running: RunningConsole | undefined;
const template = process.env.LAB_LONGHORN ? ({} as TemplateCluster) : null;

/** Returns the install's duration in ms. */
async function installCluster(page: Page): Promise<number> {
  await lab.run('bundle', 'standin');
  const facts = await lab.fresh(3);
  const database = await startMysql();
  running = await startConsole();
  await createOwner(page, running.ownerLink);
  await planForLab(page, facts);
  await planRainbond(page, facts, database);
  await review(page);
  const pressed = await install(page);
  await storageForRainbond();
  await lowerCpuRequests();
  await waitForRainbondInstall(page);
  const installed = Date.now() - pressed;
  console.log(`Kubernetes and Rainbond: ${seconds(installed)} s`);
  return installed;
}

/** Returns a page that shows the plan, and the install's duration in ms unless the cluster was kept. */
async function openCluster(browser: Browser): Promise<{ page: Page; installed: number | null }> {
  if (template) {
    await openTemplate(template, browser);
    const installed = template.login ? null : await installTemplate(template);
    template.apps ??= await deployWorkloads(template);
    await template.page.goto(template.plan);
    return { page: template.page, installed };
  }
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  if (!kept) return { page, installed: await installCluster(page) };
  await signInToSlipway(page, new URL(kept).origin);
  await page.goto(kept);
  return { page, installed: null };
}

const browser = await chromium.launch(browserOptions());
try {
  const { page, installed } = await openCluster(browser);
  const facts = template?.facts ?? (await lab.facts(3));
  const names = process.env.SLIPWAY_E2E_LOST ? [process.env.SLIPWAY_E2E_LOST] : facts.hosts.map(labName);
  const entry = applicationVip(facts);
  const plan = await exportedPlan(page);
  const model = applicationOutage(plan);
  const planId = planAddress(page).split('/').at(-1) ?? '';
  const rainbond = await signIn(entry, await loginOf(page, new URL(page.url()).origin, planId));
  const orders = template?.apps.orders ?? (await deployReferenceApp(rainbond, entry));
  const single = await rainbond.deploy('single');
  await single.write('stored');
  // No volume, so that storage failover doesn't affect the measurement.
  const deployed = await rainbond.deploy('outage', { volume: false });
  const outages = [];
  for (const name of names) {
    const host = plan.hosts.find((each) => labName(each) === name)?.name;
    if (!host) throw new Error(`The plan has no lab host ${name}: set SLIPWAY_E2E_LOST to node1, node2 or node3`);
    for (const pods of [orders.web, `service_alias=${single.alias}`]) await placeOnePod(name, host, pods);
    if (template) await moveVolumesTo(template, host).then(() => waitUntilWhole(facts));
    const polling = startPolling([
      { name: 'single', url: `http://${entry}/`, host: single.host, good: (body) => body === 'stored', everyMs: 500 },
      longTimeoutPollTarget(entry, orders),
    ]);
    const measured: Record<string, number | null> = {};
    const kill = async () => {
      const load = { deploy: () => deployed.redeploy(60_000), application: frontPage(entry, orders) };
      Object.assign(measured, await killUnderLoad(facts, name, undefined, load));
    };
    try {
      await waitForRecovery(polling, 'single');
      if (template) Object.assign(measured, await underWrites(template, kill));
      else await kill();
      await waitForRecovery(polling, 'single');
    } finally {
      await polling.stop();
    }
    const killed = await lab.killedAt(name);
    const outage: typeof measured = {
      ...measured,
      singleReplica: outageMs(polling.samples.single ?? [], killed),
      slowestRequest: slowestRequestMs(polling.samples.visitor ?? [], killed),
    };
    console.log(
      `${name}: ${Object.entries(outage)
        .map(([what, ms]) => `${what} ${seconds(ms)} s`)
        .join(', ')}`,
    );
    await (template ? lab.run('start', name).then(() => waitUntilWhole(facts)) : startStoppedHost(name));
    outages.push(outage);
  }
  console.log(
    JSON.stringify({
      console_s: outages.map((outage) => seconds(outage.console)),
      application_s: outages.map((outage) => seconds(outage.application)),
      deploy_s: outages.map((outage) => seconds(outage.deploy)),
      single_replica_s: outages.map((outage) => seconds(outage.singleReplica)),
      slowest_request_s: outages.map((outage) => seconds(outage.slowestRequest)),
      ...(template && {
        database_s: outages.map((outage) => seconds(outage.database)),
        shared_volume_s: outages.map((outage) => seconds(outage.sharedVolume)),
      }),
      model: { single_replica_s: model.singleReplica.withVolume, slowest_request_s: model.slowestRequestSeconds },
      killed: names,
      install_s: seconds(installed),
    }),
  );
  if (outages.some((outage) => Object.values(outage).includes(null))) process.exitCode = 1;
  if (template) await Promise.all([single.remove(), deployed.remove()]);
} finally {
  if (template) await closeTemplate(template);
  await browser.close();
  await running?.stop();
  if (!kept && !template) await lab.run('down');
}
// A kept Slipway is a child process, which would prevent the exit.
if (template) process.exit();
