import { readdir, readFile, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { zstdDecompressSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import {
  deployMs,
  longestResponseGapMs,
  outageMs,
  type Polling,
  type PollTarget,
  type Sample,
  startPolling,
} from '../../bench/parts/outage';
import { openTab } from './cluster-page';
import { expect } from './expect';
import { field, newCredential, openStep, selectNoInternetAccess, waitForSave } from './journey';
import { type LabFacts, lab } from './lab';
import { saveScreenshot } from './looks';
import { expectRunSuccess } from './run-log';

/** Helpers that configure Rainbond in the editor and set up its external dependencies in the lab. */

/** The external MySQL: Debian's server on a dedicated lab host. The login matches lab/services/mysql. */
export const mysql = { node: 'node4', user: 'rainbond', password: `lab's "$pw"\\` };
/** The lab's StorageClass, whose volumes every host can mount. */
export const sharedClass = 'lab-shared';
const suffix = 'apps.lab.example';

export const realRainbond = Boolean(process.env.LAB_RAINBOND_SOURCE);

/** Builds the lab's bundle and logs whether it has the real Rainbond or the stand-in. */
export async function bundleWithRainbond(more: 'mysql' | 'ceph' | 'longhorn' | 'nfs'): Promise<void> {
  console.log(realRainbond ? 'Rainbond: the real one, from LAB_RAINBOND_SOURCE' : 'Rainbond: the stand-in');
  await lab.run('bundle', realRainbond ? 'real' : 'standin', more);
}

/** Boots the database host and returns its address. */
export async function startMysql(): Promise<string> {
  await lab.run('up', mysql.node);
  await lab.run('service', mysql.node, 'mysql', 'good');
  const { hosts }: LabFacts = JSON.parse(await lab.run('plan'));
  const host = hosts.find(({ name }) => name === mysql.node);
  if (!host) throw new Error(`the lab has no ${mysql.node}`);
  return host.address;
}

/** An unused address on the lab network, next to the Kubernetes API's VIP. */
export const applicationVip = (facts: LabFacts) => facts.applicationVip ?? facts.vip.replace(/\.\d+$/, '.101');

const labDir = process.env.LAB_DIR ?? '.lab';

/** Shares the bundle's node images as /srv/shared/images.tar, uncompressed because some hosts lack zstd. */
export async function shareNodeImages(bundle: string): Promise<void> {
  const [archive = ''] = (await readdir(`${bundle}/images`)).filter((name) => name.startsWith('node-'));
  await writeFile(`${labDir}/shared/images.tar`, zstdDecompressSync(await readFile(`${bundle}/images/${archive}`)));
}

export const choose = (page: Page, group: RegExp, choice: RegExp) =>
  page.getByRole('group', { name: group }).getByRole('radio', { name: choice }).check();

/**
 * Adds a highly available Rainbond to the open plan, with its application address, storage and database. On an existing
 * cluster (5.17), the first host acts as the load balancer.
 */
export async function planRainbond(
  page: Page,
  facts: LabFacts,
  databaseHost: string,
  kind: '6.x' | '5.17' = '6.x',
): Promise<void> {
  await openStep(page, 'Entry');
  const own = kind === '6.x';
  await choose(page, /^Applications/, own ? /^Virtual IP with Keepalived/ : /^Existing load balancer/);
  await field(page, 'entry.application.address').fill(own ? applicationVip(facts) : (facts.hosts[0]?.address ?? ''));
  await openStep(page, 'Storage');
  await choose(page, /^Storage$/, /^Existing StorageClass/);
  await field(page, 'storage.name').fill(sharedClass);
  await openStep(page, 'Database');
  await choose(page, /^Database$/, /^External MySQL/);
  await field(page, 'database.host').fill(databaseHost);
  await field(page, 'database.user').fill(mysql.user);
  await newCredential(page, { name: 'mysql', password: mysql.password }, 'Password');
  await openStep(page, 'Rainbond');
  await choose(page, /^Rainbond$/, own ? /^Rainbond 6\.x/ : /^Rainbond 5\.17/);
  await field(page, 'rainbond.domainSuffix').fill(suffix);
  if (own) await selectNoInternetAccess(page);
  // The editor defaults to the latest Rainbond release, so select the release in the lab's bundle.
  if (own) await field(page, 'rainbond.installVersion').fill('v6.9.3-release');
  await waitForSave(page);
}

/** The quick start's example: two pods on different hosts behind the gateway, tested exactly as documented. */
const application = { name: 'hello', host: `hello.${suffix}` };
const officialImage = 'docker.io/library/busybox:1.35';
export const bundledImage = 'docker.io/lab/busybox:1.35';

/** @param image a preloaded image, for clusters that can't pull the official one */
export async function deployApplication(image = officialImage): Promise<void> {
  const tutorial = await readFile('docs/en/start/quick-start.md', 'utf8');
  const manifests = (/```yaml\n([\s\S]*?)```/.exec(tutorial)?.[1] ?? '')
    .replace(officialImage, image)
    .replace('apps.example.com', suffix);
  expect(manifests).toContain(`image: ${image}`);
  expect(manifests).toContain(`host: ${application.host}`);
  await lab.apply('node1', manifests);
  await expect
    .poll(() => lab.kubectl('node1', "get deployment hello -o 'jsonpath={.status.readyReplicas}'"), {
      timeout: 120_000,
    })
    .toBe('2');
}

/**
 * Installs the lab's provisioner as soon as the API is ready, as a storage administrator would. The plan's StorageClass
 * must exist before Rainbond creates volumes.
 */
export async function storageForRainbond(): Promise<void> {
  await expect
    .poll(() => lab.kubectl('node1', 'get --raw /readyz').catch(() => ''), { timeout: 15 * 60_000, intervals: [1000] })
    .toBe('ok');
  await lab.run('shared-storage');
}

export async function waitForRainbondInstall(page: Page, minutes = 15): Promise<void> {
  await expectRunSuccess(page, page.getByText(/^Rainbond .* is running on \d+ nodes?/).first(), minutes * 60_000);
}

/** Uninstalls from the cluster page, then expects no Rainbond resources and `count` Ready nodes. */
export async function uninstallRainbond(page: Page, plan: string, node = 'node1', count = 3): Promise<void> {
  await openTab(page, 'Maintenance');
  await page.getByRole('link', { name: /^Uninstall Rainbond/ }).click();
  await page.waitForURL(/\/cluster\/uninstall$/);
  await saveScreenshot(page, `lab-uninstall-${plan}`);
  await page.getByRole('button', { name: /^Uninstall Rainbond/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill(plan);
  await dialog.getByRole('button', { name: /^Uninstall Rainbond/ }).click();
  await page.waitForURL(/\/runs\/\d+/, { timeout: 120_000 });
  await expectRunSuccess(page, page.getByText('Rainbond is uninstalled'));
  const left = await lab.kubectl(
    node,
    'get namespaces,customresourcedefinitions,clusterroles -o name | grep -i -E "rbd-system|rainbond" || true',
  );
  expect(left.trim()).toBe('');
  const nodes = await lab.kubectl(node, "get nodes --no-headers | awk '{print $2}'");
  expect(nodes.trim().split('\n')).toEqual(Array(count).fill('Ready'));
}

/**
 * Waits until the cluster page shows no problems, and prints them on failure. The timeout covers kubelet's
 * CrashLoopBackOff delay of up to five minutes, for example after a host failure.
 */
export const expectNoDiagnoses = (page: Page) =>
  expect.poll(() => page.locator('[data-cause]').allInnerTexts(), { timeout: 330_000 }).toEqual([]);

/** Returns the distinct release tags of the running Rainbond pods. */
export const releases = async (node = 'node1') => {
  const images = await lab.kubectl(
    node,
    "-n rbd-system get pods --field-selector status.phase=Running -o 'jsonpath={.items[*].spec.containers[*].image}'",
  );
  return new Set(images.split(/\s+/).flatMap((each) => /:(v\d.*-release)$/.exec(each)?.[1] ?? []));
};

/** Downtime at the gateway in ms, or null if the service never recovered. */
export type Outage = {
  console: number | null;
  application: number | null;
  /** Time in ms until a deployment succeeded, if one was attempted. */
  deploy?: number | null;
};

/** Waits until the target's last ten requests were answered, and returns its samples. */
export async function waitForRecovery({ samples }: Polling, name: string): Promise<Sample[]> {
  const answered = () => samples[name]?.slice(-10).filter(({ good }) => good).length;
  await expect.poll(answered, { message: `answers from ${name}`, timeout: 8 * 60_000 }).toBe(10);
  return [...(samples[name] ?? [])];
}

/**
 * Polls the Rainbond console and the application through the virtual IP until stopped.
 *
 * @param other replaces the quick start's application
 */
export const pollEntry = (facts: LabFacts, other?: Omit<PollTarget, 'name'>) =>
  startPolling([
    {
      name: 'console',
      // Don't poll the start page, which responds even when the database is down.
      url: `http://${applicationVip(facts)}:7070/console/config/info`,
      good: (body) => body.includes('is_user_register'),
      // Poll the real Rainbond console less often: ten requests per second use a whole core and overload it and MySQL.
      everyMs: realRainbond ? 1000 : undefined,
    },
    {
      name: 'application',
      url: `http://${applicationVip(facts)}/`,
      host: application.host,
      good: (body) => /^hello from/.test(body),
      ...other,
    },
  ]);

/** Powers off a host while polling the Rainbond console and the application, until both are stable again. */
export async function killUnderLoad(
  facts: LabFacts,
  name: string,
  disk?: 'with its disk',
  { deploy, application }: { deploy?: () => Promise<void>; application?: Omit<PollTarget, 'name'> } = {},
): Promise<Outage> {
  const polling = pollEntry(facts, application);
  await sleep(3_000);
  await lab.run('kill', name);
  const killed = await lab.killedAt(name);
  const deployed = deploy && deployMs(deploy, killed);
  if (disk) await lab.run('down', name);
  const answers = (key: string) => (polling.samples[key] ?? []).filter(({ sent }) => sent > Date.now() - 10_000);
  // Finish after ten seconds without failures. Wait first: the node monitor grace period delays detection by 40 s or
  // more.
  await sleep(60_000);
  const deadline = Date.now() + 5 * 60_000;
  while (['console', 'application'].some((key) => answers(key).some(({ good }) => !good))) {
    if (Date.now() > deadline) break;
    await sleep(1_000);
  }
  const samples = await polling.stop();
  // An outage lasts until the last failed request, so a single timeout on a busy machine extends it. These figures show the difference.
  for (const [target, all] of Object.entries(samples))
    console.log(
      `${name} killed, ${target}: ${all.filter(({ good }) => !good).length} of ${all.length} requests failed; longest gap ${longestResponseGapMs(all)} ms`,
    );
  return {
    console: outageMs(samples.console ?? [], killed),
    application: outageMs(samples.application ?? [], killed),
    ...(deployed && { deploy: await deployed }),
  };
}

/** Starts a host and waits until all nodes and pods are Ready, so that the next failure hits a healthy cluster. */
export async function startStoppedHost(name: string): Promise<void> {
  await lab.run('start', name);
  const other = name === 'node1' ? 'node2' : 'node1';
  const state = async () => {
    const nodes = await lab.kubectl(other, "get nodes --no-headers | grep -vc ' Ready ' || true");
    const pods = await lab.kubectl(
      other,
      `get pods -A --no-headers | grep -Ev ' (Completed|Terminating) ' | awk '{split($3, n, "/"); if (n[1] != n[2]) print $2}'`,
    );
    return `${nodes.trim()} nodes not ready; pods: ${pods.trim().split('\n').filter(Boolean).join(' ')}`;
  };
  await expect.poll(state, { timeout: 5 * 60_000, intervals: [2_000] }).toBe('0 nodes not ready; pods: ');
}
