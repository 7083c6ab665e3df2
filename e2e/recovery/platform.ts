import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { type Browser, expect, type Page } from '@playwright/test';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { newPlan } from '../../lib/plan/new-plan';
import { newRainbond } from '../../lib/plan/rainbond/new-rainbond';
import { type Plan, planSchema } from '../../lib/plan/schema';
import { lowerCpuRequests } from '../smoke/storage';
import { type RunningConsole, startConsole } from '../testing/console';
import {
  acceptRisk,
  checkHosts,
  createOwner,
  importPlan,
  install,
  newCredential,
  openStep,
  review,
  selectBundledKubernetes,
  waitForHostFacts,
  waitForSave,
} from '../testing/journey';
import { type LabFacts, lab, labName } from '../testing/lab';
import { applicationVip, sharedClass, storageForRainbond, waitForRainbondInstall } from '../testing/rainbond';

/**
 * A Rainbond cluster on lab hosts and the Slipway instance that manages it. A one-host cluster uses built-in storage
 * and MySQL. A three-host cluster uses a shared StorageClass and MySQL Group Replication.
 */
export type Platform = { facts: LabFacts; running: RunningConsole; page: Page };

export const planName = 'shop';
export const entryOf = (facts: LabFacts): string =>
  facts.hosts.length > 1 ? applicationVip(facts) : (facts.hosts[0]?.address ?? '');
export const firstNode = (facts: LabFacts): string => labName(facts.hosts[0] ?? { address: '' });

export function planOf(facts: LabFacts): Plan {
  const alone = facts.hosts.length === 1;
  const plan = newPlan(planName, alone ? 'one-host' : 'rainbond-three-hosts');
  return planSchema.parse({
    ...plan,
    hosts: plan.hosts.map((host, index) => ({
      ...host,
      address: facts.hosts[index]?.address,
      ssh: { ...host.ssh, user: facts.ssh.user },
    })),
    entry: alone
      ? plan.entry
      : {
          api: { ...plan.entry.api, address: facts.vip },
          application: { ...plan.entry.application, address: applicationVip(facts) },
        },
    storage: alone ? { kind: 'built-in' } : { kind: 'storage-class', name: sharedClass },
    kubernetes: { ...plan.kubernetes, overrides: facts.overrides },
    rainbond: {
      ...newRainbond('6.x', null),
      internetAccess: { kind: 'none' },
      ...{ installVersion: 'v6.9.3-release', domainSuffix: 'apps.lab.example' },
      // If the Helm values mention `resources`, insufficient CPU becomes a risk that the user can accept.
      ...(alone && { replicas: 1, consoleReplicas: 1, sharedVolumes: false, values: '# The lab lowers resources.\n' }),
    },
    artifacts: { kind: 'bundle', folder: facts.bundle },
  });
}

/** Without a GPU, the run page's animations would take a third of a core from the benchmark. */
export const newReducedMotionPage = (browser: Browser): Promise<Page> =>
  browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US', reducedMotion: 'reduce' });

export async function newSlipway(browser: Browser, facts: LabFacts): Promise<Platform> {
  const running = await startConsole();
  const page = await newReducedMotionPage(browser);
  await createOwner(page, running.ownerLink);
  return { facts, running, page };
}

/** The editor's Hosts step must be open. */
export async function acceptHosts({ page, facts }: Platform): Promise<void> {
  await checkHosts(page);
  await page
    .getByRole('button', { name: facts.hosts.length > 1 ? `Accept all ${facts.hosts.length}` : 'Accept node-1' })
    .click({ timeout: 120_000 });
  for (const index of facts.hosts.keys()) await waitForHostFacts(page, `node-${index + 1}`);
  await waitForSave(page);
}

/** Applies lab-specific storage and CPU requests during the install. */
export async function applyLabInstallSetup({ facts }: Platform): Promise<void> {
  const node = firstNode(facts);
  if (facts.hosts.length > 1) await storageForRainbond();
  const ready = () => lab.kubectl(node, 'get --raw /readyz').catch(() => '');
  await expect.poll(ready, { timeout: 15 * 60_000, intervals: [3000] }).toBe('ok');
  await lowerCpuRequests(node);
}

/** Returns the install's duration in seconds. @param edit changes the plan in the open editor */
export async function installPlatform(platform: Platform, edit?: () => Promise<void>): Promise<number> {
  const { page, running, facts } = platform;
  await importPlan(page, running.url, planToYaml(planOf(facts)));
  await newCredential(page, { name: 'lab-key', privateKey: await lab.privateKey(facts) });
  await acceptHosts(platform);
  await openStep(page, 'Kubernetes');
  await selectBundledKubernetes(page);
  await waitForSave(page);
  await edit?.();
  if (facts.hosts.length === 1) {
    await openStep(page, 'Hosts');
    await acceptRisk(page, '2.00', 'The lab lowers the CPU requests');
  }
  await review(page);
  const pressed = await install(page);
  await applyLabInstallSetup(platform);
  await waitForRainbondInstall(page, 30);
  return (Date.now() - pressed) / 1000;
}

/** Adds a tag to the test server image that exists only in this cluster's registry and that no install recreates. */
export async function tagImage(facts: LabFacts): Promise<string> {
  const manifests = 'https://goodrain.me/v2/slipway-proof/server/manifests';
  await lab.ssh(
    firstNode(facts),
    `set -e -o pipefail
password=$(kubectl --kubeconfig /etc/kubernetes/admin.conf -n rbd-system get secret slipway-hub -o 'jsonpath={.data.password}' | base64 -d)
kind=application/vnd.docker.distribution.manifest.v2+json
curl -fsSk -u "admin:$password" -H "Accept: $kind" ${manifests}/amd64 |
  curl -fsSk -u "admin:$password" -H "Content-Type: $kind" -X PUT --data-binary @- ${manifests}/shop`,
  );
  return 'goodrain.me/slipway-proof/server:shop';
}

/** Runs bash in the folder of a volume, on the host. @param claims kubectl's selector */
export async function inVolume(facts: LabFacts, script: string, claims = '-l rainbond_app=shop'): Promise<string> {
  const node = firstNode(facts);
  const volume = await lab.kubectl(node, `get pvc ${claims} -o 'jsonpath={.items[0].spec.volumeName}'`);
  const folder = await lab.kubectl(node, `get pv ${volume} -o 'jsonpath={.spec.hostPath.path}{.spec.local.path}'`);
  return lab.ssh(node, `set -e; cd '${folder}'; ${script}`);
}

/** Lists the name, type, owner, mode, link target and checksum of each file in the volume. */
export const volumeListing = (facts: LabFacts): Promise<string> =>
  inVolume(facts, "find . -printf '%p %y %U:%G %m %n %l\\n' | sort; find . -type f -exec sha256sum {} + | sort");

export const requestApplication = (facts: LabFacts, host: string): Promise<string> =>
  new Promise((resolve, reject) => {
    const options = { host: entryOf(facts), headers: { host }, agent: false, signal: AbortSignal.timeout(5000) };
    get(options, (response) => text(response).then(resolve, reject)).on('error', reject);
  });
