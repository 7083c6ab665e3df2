import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type Browser, test } from '@playwright/test';
import { reopenPlatform, savePlatformForReuse } from '../recovery/kept';
import { newSlipway, type Platform, planName } from '../recovery/platform';
import { type Login, loginOf } from '../smoke/ready';
import { field, install, openStep, planAddress, review, templateForLab, waitForSave } from '../testing/journey';
import { lab } from '../testing/lab';
import { type PlanApi, planApi } from '../testing/plan-api';
import { applicationVip, bundleWithRainbond, waitForRainbondInstall } from '../testing/rainbond';
import { firstHosts, newHosts, waitUntilWhole } from './hosts';
import { deployWorkloads, type Workloads } from './workloads';

/** Saved with a kept cluster. The install sets `login`, and the deployment sets `apps`. */
type State = { login: Login; apps: Workloads; backupFolder: string };

/** The first template with its Longhorn on three container hosts, and the Slipway that manages it. */
export type TemplateCluster = Platform &
  State & {
    /** URL of the plan's page. */
    plan: string;
    api: PlanApi;
    /** The applications' virtual IP. */
    entry: string;
  };

/** The plan URL of a cluster left running by SLIPWAY_E2E_KEEP. */
const kept = process.env.SLIPWAY_E2E_PLAN;
const staysRunning = Boolean(kept || process.env.SLIPWAY_E2E_KEEP);

async function saveForReuse({ login, apps, backupFolder, ...platform }: TemplateCluster): Promise<void> {
  if (staysRunning) await savePlatformForReuse<State>(platform, { login, apps, backupFolder });
}

/** Points the cluster at a Slipway and the plan that its page shows. */
export async function attachSlipway(cluster: TemplateCluster, platform: Platform): Promise<void> {
  const plan = planAddress(platform.page);
  Object.assign(cluster, platform, { plan, api: planApi(platform.page, plan), entry: applicationVip(platform.facts) });
  console.log(`SLIPWAY_E2E_PLAN=${plan} SLIPWAY_DATA=${platform.running.dataDir}`);
  await saveForReuse(cluster);
}

/** Fills `cluster` with the kept cluster, or with new hosts and a plan for them. */
export async function openTemplate(cluster: TemplateCluster, browser: Browser): Promise<void> {
  if (kept) {
    const { platform, state } = await reopenPlatform<State>(browser, kept);
    return attachSlipway(Object.assign(cluster, state), platform);
  }
  await bundleWithRainbond('longhorn');
  await lab.run('down');
  const { page, facts } = Object.assign(cluster, await newSlipway(browser, await newHosts(...firstHosts)));
  await templateForLab(page, facts, planName, applicationVip(facts));
  await openStep(page, 'Rainbond');
  await field(page, 'rainbond.installVersion').fill('v6.9.3-release');
  await waitForSave(page);
  await attachSlipway(cluster, cluster);
}

/** Returns the install's duration in ms. Afterwards, backups go to a folder and run only on demand. */
export async function installTemplate(cluster: TemplateCluster): Promise<number> {
  const { page, plan, api, running } = cluster;
  await api.idle();
  await page.goto(plan);
  await review(page);
  const pressed = await install(page);
  await waitForRainbondInstall(page, 45);
  const duration = Date.now() - pressed;
  console.log(`Kubernetes, Longhorn and Rainbond: ${Math.round(duration / 1000)} s`);
  await api.idle();
  cluster.backupFolder ??= await mkdtemp(path.join(tmpdir(), 'slipway-e2e-backups-'));
  await api.send('PUT', 'backups/target', { target: { kind: 'folder', path: cluster.backupFolder } });
  await api.send('PUT', 'backups/schedule', { schedule: null });
  cluster.login = await loginOf(page, running.url, path.basename(plan));
  return duration;
}

export async function closeTemplate(cluster: TemplateCluster): Promise<void> {
  if (cluster.plan) await saveForReuse(cluster);
  if (staysRunning) return;
  await lab.end(cluster.running, cluster.page);
  if (cluster.backupFolder) await rm(cluster.backupFolder, { recursive: true });
}

/**
 * Gives a spec the template cluster, and declares the tests that install it and deploy its workloads. A kept cluster
 * skips those that it has passed. The fields are set when the first test starts.
 */
export function templateCluster(): TemplateCluster {
  const cluster = {} as TemplateCluster;
  test.describe.configure({ mode: 'serial', timeout: 90 * 60_000 });
  test.skip(!process.env.LAB_LONGHORN && !kept, 'runs as a scenario: see e2e/scenarios.ts');
  test.beforeAll(({ browser }) => openTemplate(cluster, browser));
  test.afterEach(() => cluster.plan && saveForReuse(cluster));
  test.afterAll(() => closeTemplate(cluster));

  test('one press of Install sets up the first template with Longhorn', { tag: '@install' }, async () => {
    test.skip(Boolean(cluster.login), 'already installed');
    await installTemplate(cluster);
  });

  test('Rainbond deploys a database, a shared volume and a stopped application', { tag: '@deploy' }, async () => {
    test.skip(Boolean(cluster.apps), 'already deployed');
    cluster.apps = await deployWorkloads(cluster);
    await waitUntilWhole(cluster.facts);
  });
  return cluster;
}
