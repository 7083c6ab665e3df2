import type { Locator, Page } from '@playwright/test';
import { stringify } from 'yaml';
import type { SourceMeasure } from '@/components/plan-editor/sources/use-measured-sources';
import { expect } from './expect';
import { type LabFacts, lab } from './lab';

/** UI helpers that go from the one-time setup link to an installable plan, locating elements by role and label. */

export const owner = { name: 'Olga Owner', email: 'owner@example.test', password: 'correct horse battery staple' };

/**
 * Stubs the mirror speed test, which would otherwise contact real mirrors automatically. The latest stub wins. Avoids
 * page.route(), which disables the browser cache and makes every page refetch and recompile all scripts.
 */
export const stubSourceSpeedTest = (page: Page, answer: SourceMeasure = { questions: 0, measured: [] }) =>
  page.context().addInitScript((json) => {
    const real = window.fetch;
    window.fetch = async (...asked) =>
      String(asked[0]).endsWith('/measure-sources') ? Response.json(json) : real(...asked);
  }, answer);

/** Waits for hydration. Earlier key presses are lost, whereas clicks wait automatically. */
export async function waitForHydration(page: Page): Promise<void> {
  await page.locator('html[data-ready]').waitFor({ state: 'attached' });
}

/** Opens a page but delays its scripts until the returned function is called, to simulate a slow network. */
export async function openWithDelayedScripts(page: Page, url: string): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  await page.route('**/_next/static/chunks/*.js', (route) => promise.then(() => route.continue()));
  await page.goto(url, { waitUntil: 'commit' });
  return resolve;
}

/** Reloads the page and waits for hydration. */
export async function reload(page: Page): Promise<void> {
  await page.reload();
  await waitForHydration(page);
}

export async function createOwner(page: Page, link: string): Promise<void> {
  await stubSourceSpeedTest(page);
  await page.goto(link);
  await page.getByLabel('Name', { exact: true }).fill(owner.name);
  await page.getByLabel('Email').fill(owner.email);
  await page.getByLabel('Password').fill(owner.password);
  await page.getByRole('button', { name: 'Create account' }).click();
  await page.waitForURL(/\/plans$/);
  await waitForHydration(page);
}

export async function signIn(page: Page, url: string, who = owner as Pick<typeof owner, 'email' | 'password'>) {
  await stubSourceSpeedTest(page);
  await page.goto(`${url}/sign-in`);
  await page.getByLabel('Email').fill(who.email);
  await page.getByLabel('Password').fill(who.password);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.waitForURL(/\/plans$/);
  await waitForHydration(page);
}

/** Creates an empty plan without Rainbond from the empty plan list and opens the editor. */
export async function newEmptyPlan(page: Page, name: string): Promise<void> {
  await page
    .getByRole('link', { name: 'start with an empty plan' })
    .or(page.getByRole('button', { name: 'start with an empty plan' }))
    .click();
  const dialog = page.getByRole('dialog', { name: 'New plan' });
  await dialog.getByLabel('Cluster name').fill(name);
  await dialog.getByLabel('Kubernetes only').check();
  await dialog.getByRole('button', { name: 'Create plan' }).click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);
}

/** Imports a YAML plan and opens the editor. Works from any page. */
export async function importPlan(page: Page, url: string, yaml: string): Promise<void> {
  await page.goto(`${url}/plans`);
  const dialog = page.getByRole('dialog', { name: /^Import/ });
  await page
    .getByRole('button', { name: /^Slipway plan/ })
    .or(page.getByRole('button', { name: 'Import', exact: true }))
    .first()
    .click();
  await dialog.getByRole('textbox').first().fill(yaml);
  await dialog.getByRole('button', { name: 'Import plan' }).click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);
}

export async function pasteHosts(page: Page, text: string): Promise<void> {
  await page.getByLabel('Paste hosts').fill(text);
  await page.getByRole('button', { name: /^Add \d+ hosts?$/ }).click();
}

/** @param from the credential field, or its label */
export async function newCredential(
  page: Page,
  form: { name: string; privateKey: string } | { name: string; password: string },
  from: string | Locator = 'Credential for all hosts',
): Promise<void> {
  await (typeof from === 'string' ? page.getByLabel(from, { exact: true }) : from).click();
  // Password-only fields use the title "New password".
  const title = /^New (credential|password)$/;
  await page.getByRole('option', { name: title }).click();
  const dialog = page.getByRole('dialog', { name: title });
  await dialog.getByLabel('Name', { exact: true }).fill(form.name);
  if ('privateKey' in form) await enterPrivateKey(dialog, form.privateKey);
  else await dialog.getByLabel('Password', { exact: true }).last().fill(form.password);
  await dialog.getByRole('button', { name: 'Save credential' }).click();
  await expect(dialog).toBeHidden();
}

/** Enters a private key in the new credential dialog. `called` is the localized label for "Private key". */
export async function enterPrivateKey(dialog: Locator, privateKey: string, called = 'Private key'): Promise<void> {
  await dialog
    .getByRole('radio', { name: called })
    .or(dialog.getByRole('button', { name: called }))
    .first()
    .click();
  await dialog.getByLabel(called, { exact: true }).last().fill(privateKey);
}

/** Locates the input for a plan path such as `entry.api.address`. */
export const field = (page: Page, path: string): Locator => page.locator(`[data-path="${path}"]`);

export async function checkHosts(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Check (\d+ )?hosts?$/ }).click();
}

/** Checks all hosts, verifies the displayed fingerprints against their actual host keys, and accepts them. */
export async function acceptHostKeys(page: Page, facts: LabFacts): Promise<void> {
  await checkHosts(page);
  const which = facts.hosts.length > 1 ? `all ${facts.hosts.length}` : facts.hosts[0]?.name;
  const accept = page.getByRole('button', { name: `Accept ${which}` });
  await expect(accept).toBeVisible({ timeout: 120_000 });
  for (const host of facts.hosts) {
    const shown = await page.getByText(/SHA256:/).allInnerTexts();
    expect(host.hostKeys.some((key) => shown.some((text) => text.includes(key.fingerprint)))).toBe(true);
  }
  await accept.click();
  for (const host of facts.hosts) await waitForHostFacts(page, host.name);
}

/** Waits for the host's facts in its form row. The diagram shows the same text. */
export async function waitForHostFacts(page: Page, host: string): Promise<void> {
  const row = page.getByRole('listitem', { name: host, exact: true });
  // Assert on the whole row, so that a failure prints the host's error.
  await expect(row).toContainText('vCPU', { timeout: 120_000 });
}

/** Sets exactly these roles. The editor's Hosts step must be open. */
export async function setRoles(page: Page, hosts: Record<string, string[]>): Promise<void> {
  // Set etcd last, because toggling the control plane role also toggles it.
  for (const role of ['control plane', 'worker', 'gateway', 'build', 'etcd'])
    for (const [name, roles] of Object.entries(hosts)) {
      const button = page
        .getByRole('group', { name: `Roles of ${name}`, exact: true })
        .getByRole('button', { name: role, exact: true });
      const wanted = String(roles.includes(role));
      if ((await button.getAttribute('aria-pressed')) !== wanted) await button.click();
      await expect(button).toHaveAttribute('aria-pressed', wanted);
    }
}

/** Adds a host to the open plan and accepts its host key. */
export async function addHost(page: Page, name: string, address: string, roles: string[]): Promise<void> {
  await page.goto(planAddress(page));
  await page.getByRole('button', { name: 'Add hosts' }).click();
  await pasteHosts(page, `${name} ${address}`);
  for (const role of roles)
    await page
      .getByRole('group', { name: `Roles of ${name}` })
      .getByRole('button', { name: role })
      .click();
  await acceptKey(page, name);
}

export async function acceptKey(page: Page, name: string): Promise<void> {
  await checkHosts(page);
  const accept = page.getByRole('button', { name: `Accept ${name}` });
  await expect(accept).toBeVisible();
  // Wait for all host checks, because each result shifts the rows below it.
  await expect(page.getByRole('button', { name: /^Check (\d+ )?hosts?$/ })).toBeEnabled({ timeout: 120_000 });
  await accept.click();
  await waitForHostFacts(page, name);
  await waitForSave(page);
}

/** Replaces the accepted host key of a reinstalled host in the open plan. */
export async function replaceAcceptedHostKey(page: Page, facts: LabFacts, name: string): Promise<void> {
  const { address = '' } = facts.hosts.find((host) => host.name === name) ?? {};
  await page.goto(planAddress(page));
  await checkHosts(page);
  await expect(page.getByText(`The host key of ${name} has changed`)).toBeVisible();
  await forgetKey(page, address);
  await acceptKey(page, name);
}

/** Removes a host key in the settings, then returns to the plan editor. */
export async function forgetKey(page: Page, address: string): Promise<void> {
  const plan = planAddress(page);
  await page.goto(new URL('/settings', plan).href);
  await page.getByRole('button', { name: `Forget ${address}` }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Forget/ })
    .click();
  await expect(page.getByRole('button', { name: `Forget ${address}` })).toHaveCount(0);
  await page.goto(plan);
}

export async function openStep(page: Page, name: string): Promise<void> {
  await page
    .getByRole('navigation', { name: 'Plan' })
    .getByRole('link', { name })
    .or(page.getByRole('navigation', { name: 'Plan' }).getByRole('button', { name }))
    .first()
    .click();
}

/** Accepts the editor finding that contains `text`, and waits until the plan is saved. */
export async function acceptRisk(page: Page, text: string, reason: string): Promise<void> {
  const finding = page.getByRole('alert').filter({ hasText: text }).last();
  await finding.getByRole('button', { name: 'Accept with a reason' }).click();
  await page.getByLabel('Reason for accepting').fill(reason);
  await finding.getByRole('button', { name: 'Accept', exact: true }).click();
  await waitForSave(page);
}

export async function waitForSave(page: Page): Promise<void> {
  await expect(page.getByText(/^Saved .* · revision \d+$/)).toBeAttached({ timeout: 120_000 });
}

/** Creates an installable plan for the lab hosts, with accepted host keys, a VIP, overrides and the bundle. */
export async function planForLab(page: Page, facts: LabFacts, name = 'lab'): Promise<void> {
  await hostsForLab(page, facts, name);
  await overridesAndArtifacts(page, facts);
}

/** Like `planForLab`, but all hosts except node1 are only workers. */
export async function planWithWorkers(page: Page, facts: LabFacts): Promise<void> {
  await planForLab(page, facts);
  await openStep(page, 'Hosts');
  const workers = facts.hosts.slice(1).map(({ name }) => [name, ['worker']]);
  await setRoles(page, { node1: ['control plane', 'etcd'], ...Object.fromEntries(workers) });
}

/** Like `planWithWorkers`, for workers on single-CPU virtual machines. */
export async function planForMachines(page: Page, facts: LabFacts): Promise<void> {
  await planWithWorkers(page, facts);
  await acceptRisk(page, 'Found: 1. Expected', 'Emulated machines are faster with one');
}

/** Goes from the install summary to the editor. Navigates by URL, so that the editor's main button is Review. */
export async function goToEditor(page: Page): Promise<void> {
  await page.waitForURL(/\/install$/);
  await page.goto(planAddress(page));
  await waitForHydration(page);
}

type Mirrored = { mirrors: Record<string, string[]>; kubernetes: string };

const templateButtons: Record<number, string> = { 1: 'try Rainbond on one host', 6: 'Use: Rainbond on six hosts' };

/**
 * Creates a plan from the Rainbond template for the lab's one, three or six hosts, with its VIPs and overrides.
 *
 * @param application the applications' virtual IP, or a cloud load balancer
 * @param upstream mirrors to download from; defaults to the lab's bundle
 */
export async function templateForLab(
  page: Page,
  facts: LabFacts,
  name: string,
  application: string | { balancer: string },
  upstream?: Mirrored,
): Promise<void> {
  const start = templateButtons[facts.hosts.length] ?? 'Use: Highly available Rainbond on three hosts';
  await page.getByRole('button', { name: start }).click();
  const dialog = page.getByRole('dialog', { name: 'New plan' });
  await dialog.getByLabel('Cluster name').fill(name);
  for (const [index, { address }] of facts.hosts.entries()) await dialog.getByLabel(`Host ${index + 1}`).fill(address);
  await dialog.getByLabel('User', { exact: true }).fill(facts.ssh.user);
  const privateKey = await lab.privateKey(facts);
  await newCredential(page, { name: 'lab-key', privateKey }, dialog.getByLabel('Credential'));
  if (typeof application !== 'string') {
    await dialog.getByRole('radio', { name: /^Cloud VPC/ }).check();
    await dialog.getByLabel('Load balancer for applications').fill(application.balancer);
  } else if (facts.hosts.length > 1) {
    await dialog.getByLabel('Free address for the Kubernetes API').fill(facts.vip);
    await dialog.getByLabel('Free address for applications').fill(application);
  }
  await dialog.getByRole('button', { name: 'Create plan' }).click();
  await goToEditor(page);
  for (const [index, host] of facts.hosts.entries()) await field(page, `hosts.${index}.name`).fill(host.name);
  await acceptHostKeys(page, facts);
  await selectNoInternetAccess(page);
  await (upstream ? overridesAndMirrors(page, facts, upstream) : overridesAndArtifacts(page, facts));
}

/** Selects "No Internet access", so that preflight and Rainbond don't connect to public registries. */
export async function selectNoInternetAccess(page: Page): Promise<void> {
  await openStep(page, 'Rainbond');
  await page.getByRole('radio', { name: /^No Internet access/ }).check();
}

/** Creates an online plan for the lab hosts, using the given mirrors and their Kubernetes version. */
export async function onlinePlanForLab(page: Page, facts: LabFacts, upstream: Mirrored): Promise<void> {
  await hostsForLab(page, facts, 'lab');
  await overridesAndMirrors(page, facts, upstream);
}

async function overridesAndMirrors(page: Page, facts: LabFacts, { mirrors, kubernetes }: Mirrored): Promise<void> {
  await openStep(page, 'Kubernetes');
  await fillOverrides(page, facts);
  await field(page, 'kubernetes.version').fill(kubernetes);
  await openStep(page, 'Artifacts');
  await page.getByRole('radio', { name: /^Custom/ }).check();
  await page.getByRole('button', { name: 'Paste' }).click();
  await page.getByLabel('Mirrors as YAML').fill(stringify(mirrors, { lineWidth: 0 }));
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await waitForSave(page);
}

/** Imports the lab's existing cluster as the plan `by-hand`, over SSH through node1. Starts on the empty plan list. */
export async function importExistingLabCluster(page: Page, facts: LabFacts, nodes: number): Promise<void> {
  const dialog = page.getByRole('dialog', { name: 'Existing cluster' });
  const kubeconfig = await lab.ssh('node1', 'cat /etc/kubernetes/admin.conf');
  const [first] = facts.hosts;
  await page.getByRole('button', { name: /Existing cluster/ }).click();
  await dialog.getByLabel('Cluster name').fill('by-hand');
  await dialog.getByLabel('kubeconfig', { exact: true }).fill(kubeconfig);
  await dialog.getByRole('radio', { name: 'Over SSH, through a node' }).click();
  await dialog.getByLabel('Node address').fill(first?.address ?? '');
  await dialog.getByLabel('Port').fill(String(first?.port ?? 22));
  await newCredential(page, { name: 'lab', password: facts.ssh.password }, dialog.getByLabel('Credential'));
  await dialog.getByRole('button', { name: 'Read the cluster' }).click();
  await dialog.getByRole('button', { name: /^Accept / }).click();
  const found = dialog.getByRole('region', { name: 'Cluster details' });
  await expect(found.getByRole('heading')).toContainText(`${nodes} node`, { timeout: 120_000 });
  await expect(found).toContainText('Helm runs here');
  await dialog.getByRole('button', { name: 'Create plan' }).click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/, { timeout: 120_000 });
}

async function hostsForLab(page: Page, facts: LabFacts, name: string): Promise<void> {
  await newEmptyPlan(page, name);
  await pasteHosts(
    page,
    facts.hosts.map((host) => `${host.name} ${facts.ssh.user}@${host.address}:${host.port}`).join('\n'),
  );
  await newCredential(page, { name: 'lab-key', privateKey: await lab.privateKey(facts) });
  await acceptHostKeys(page, facts);
  await openStep(page, 'Entry');
  await field(page, 'entry.api.address').fill(facts.vip);
}

/** Sets the lab's kubeadm and containerd overrides and its bundle, from any editor step. Waits until saved. */
export async function overridesAndArtifacts(page: Page, facts: LabFacts): Promise<void> {
  await openStep(page, 'Kubernetes');
  await fillOverrides(page, facts);
  await artifacts(page, facts);
  await openStep(page, 'Kubernetes');
  await selectBundledKubernetes(page);
  await waitForSave(page);
}

/** The editor's Kubernetes step must be open. */
export async function fillOverrides(page: Page, { overrides }: LabFacts): Promise<void> {
  await field(page, 'kubernetes.overrides.kubeadm').fill(overrides.kubeadm);
  await field(page, 'kubernetes.overrides.containerd').fill(overrides.containerd);
}

/** Selects the lab's bundle from any editor step, and waits until its checksums are verified and the plan is saved. */
export async function artifacts(page: Page, facts: LabFacts): Promise<void> {
  await openStep(page, 'Artifacts');
  await page.getByRole('radio', { name: /^Offline bundle/ }).check();
  await field(page, 'artifacts.folder').fill(facts.bundle);
  await expect(page.getByText(/checksums verified/)).toBeVisible({ timeout: 180_000 });
  await waitForSave(page);
}

/**
 * On the Kubernetes step, replaces the default (latest) patch version with the bundle's, read from the field's hint.
 */
export async function selectBundledKubernetes(page: Page, hint = /^The bundle has (v[\d.]+\d)\.$/): Promise<void> {
  const said = (await page.getByText(hint).textContent()) ?? '';
  await field(page, 'kubernetes.version').fill(hint.exec(said)?.[1] ?? '');
  await expect(page.getByText(hint)).toHaveCount(0);
}

export async function review(page: Page): Promise<void> {
  await page
    .getByRole('link', { name: 'Review' })
    .or(page.getByRole('button', { name: 'Review' }))
    .last()
    .click();
  await page.waitForURL(/\/review$/);
  await expect(page.getByRole('button', { name: /^(Install|Run again) on \d+ hosts?$/ })).toBeEnabled({
    timeout: 120_000,
  });
}

/** Clicks Install and returns the time of the click. */
export async function install(page: Page): Promise<number> {
  const pressed = Date.now();
  await page.getByRole('button', { name: /^(Install|Run again) on \d+ hosts?$/ }).click();
  await page.waitForURL(/\/runs\/\d+/, { timeout: 120_000 });
  return pressed;
}

/** Collects uncaught exceptions and console errors. Tests should fail if any occur. */
export function pageErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.stack ?? error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  return errors;
}

/** Returns the base URL of the open plan, or '' outside plan pages. */
export const planAddress = (page: Page): string => page.url().match(/^.*\/plans\/[0-9a-f-]{36}/)?.[0] ?? '';
