import { execFile } from 'node:child_process';
import { readdir, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { hashOf, workingFiles } from '@/bin/scenarios/inputs';
import { type RunningConsole, startConsole } from './console';
import { interruptOpenRun } from './interrupt-open-run';
import { pageErrors, signIn } from './journey';
import { type LabFacts, lab } from './lab';
import { installThreeHostCluster } from './operations';
import { expectRunSuccess } from './run-log';

export type InstalledCluster = {
  facts: LabFacts;
  running: RunningConsole;
  /** A signed-in page that shows the cluster's plan. */
  page: Page;
  /** Path of the downloaded kubeconfig. */
  kubeconfig: string;
  /**
   * Waits for the open run to succeed. The `interrupted` scenario interrupts it first.
   *
   * @param seconds a lower bound for the run's duration
   */
  ends(good: Locator, seconds: number): Promise<void>;
};

const saved = path.join(process.env.LAB_DIR ?? '.lab', 'saved');
/** Tokens and leases in a saved cluster expire. */
const mostAgeMs = 24 * 3600_000;

/** Cache key covering every file that affects the installed state of the hosts and Slipway's database. */
function stateName(bundle: string): string {
  const decides = /^(lib\/(plan|modules|runbook)|lab\/(parts|overrides)|prisma)\/(?!.*\.test\.)/;
  return `kubernetes-${hashOf([...workingFiles().filter((file) => decides.test(file)), `${bundle}/sha256sums.txt`])}`;
}

const slipway = ({ dataDir }: RunningConsole, ...words: string[]) =>
  promisify(execFile)(process.execPath, ['dist/program/cli.mjs', ...words], {
    env: { ...process.env, SLIPWAY_DATA: dataDir },
  });

/** Waits for renewed node leases and ready pods, because the stored node status is still Ready after a power cut. */
async function recovered(facts: LabFacts): Promise<void> {
  const since = Date.now();
  await expect(async () => {
    for (const { address } of facts.hosts) expect(await lab.apiReady({ ...facts, vip: address })).toBe(true);
    const leases = await lab.kubectl('node1', "-n kube-node-lease get leases -o 'jsonpath={..renewTime}'");
    expect(leases.split(' ').filter((time) => Date.parse(time) > since)).toHaveLength(facts.hosts.length);
    await lab.kubectl('node1', 'wait --for=condition=Ready pods --all --all-namespaces --timeout=5s');
  }).toPass({ timeout: 8 * 60_000, intervals: [2_000] });
}

/**
 * Gives a spec three hosts with Kubernetes, and a Slipway that installed them. The first spec on a machine installs and saves the
 * cluster; later ones restore it. The fields are set when the first test starts.
 */
export function installedCluster(): InstalledCluster {
  const cluster = {
    ends: (good, seconds) =>
      process.env.SLIPWAY_E2E_BREAK === '1'
        ? interruptOpenRun(cluster.page, cluster.running, seconds, good)
        : expectRunSuccess(cluster.page, good, 40 * 60_000),
  } as InstalledCluster;
  let errors: string[] = [];
  test.describe.configure({ mode: 'serial' });

  test.beforeAll(async ({ browser }) => {
    const name = stateName((await lab.run('bundle', 'standin')).trim());
    const backup = path.resolve(saved, name, 'slipway.backup');
    const usable = await stat(backup).then(
      ({ mtimeMs }) => Date.now() - mtimeMs < mostAgeMs,
      () => false,
    );
    const began = Date.now();
    const took = (what: string) => console.log(`${what} in ${Math.round((Date.now() - began) / 1000)} s`);
    if (usable) await lab.run('restore', name);
    const facts = usable ? await lab.facts(3) : await lab.fresh(3);
    const [running, page] = [await startConsole(), await browser.newPage()];
    Object.assign(cluster, { facts, running, page });
    errors = pageErrors(page);
    if (usable) {
      await slipway(running, 'restore', backup, '--replace');
      await signIn(page, running.url);
      await recovered(facts);
      const resumed = await page.request.post(`${running.url}/api/v1/instance/resume`, {
        headers: { origin: running.url },
        data: {},
      });
      await expect(resumed).toBeOK();
      took('restored the saved cluster');
    } else {
      await installThreeHostCluster(page, running.ownerLink, facts);
      took('installed a cluster');
      // Each saved cluster takes gigabytes.
      for (const old of await readdir(saved).catch(() => []))
        if (old.startsWith('kubernetes-')) await rm(path.join(saved, old), { recursive: true });
      await lab.run('save', name);
      await slipway(running, 'backup', backup);
      await recovered(facts);
    }
    await page.goto(`${running.url}/plans`);
    const link = await page.locator('main a[href^="/plans/"]').first().getAttribute('href');
    await page.goto(`${running.url}${/^\/plans\/[\w-]+/.exec(link ?? '')?.[0]}/cluster`);
    const download = page.waitForEvent('download');
    await page
      .getByRole('button', { name: /kubeconfig/i })
      .first()
      .click();
    cluster.kubeconfig = await (await download).path();
  });
  // Some tests drop connections on purpose.
  test.afterEach(() => {
    expect(errors.filter((error) => !/WebSocket|ERR_CONNECTION|Failed to fetch|net::/.test(error))).toEqual([]);
  });
  test.afterAll(() => lab.end(cluster.running, cluster.page));
  return cluster;
}
