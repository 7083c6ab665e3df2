import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { startWriting } from './api-writer';
import { expect } from './expect';
import { createOwner, install, planAddress, planForLab, review } from './journey';
import { type LabFacts, lab } from './lab';
import { expectRunSuccess, linesInPage } from './run-log';

/** Helpers that start cluster operations through the UI. `plan` is the plan's URL, and `name` is its name. */

/** Installs a three-host cluster from a fresh Slipway and returns the plan's URL. */
export async function installThreeHostCluster(page: Page, ownerLink: string, facts: LabFacts): Promise<string> {
  await createOwner(page, ownerLink);
  await planForLab(page, facts);
  await review(page);
  await install(page);
  await expectRunSuccess(page, page.getByText('Kubernetes is running on 3 nodes'));
  return planAddress(page);
}

/** Backs up etcd and returns the new snapshot's row on the cluster page. */
export async function backUpEtcd(page: Page, plan: string) {
  await page.goto(`${plan}/cluster/backups`);
  await page.getByRole('link', { name: 'Back up etcd…' }).click();
  await page.getByRole('button', { name: 'Back up now' }).click();
  await expectRunSuccess(page, page.getByText('Snapshot saved in Slipway'));
  await page.goto(`${plan}/cluster/backups`);
  return page.locator('[data-snapshot]').first();
}

/** Starts an operation from its review page by clicking `button`, typing `name` and confirming. */
export async function startWithTypedName(page: Page, button: string, name: string, confirm: string): Promise<void> {
  await page.getByRole('button', { name: button }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill(name);
  await dialog.getByRole('button', { name: confirm }).click();
  await page.waitForURL(/\/runs\/\d+/);
}

/** Starts restoring the latest etcd snapshot. */
export async function startRestore(page: Page, plan: string, name: string): Promise<void> {
  await page.goto(`${plan}/cluster/backups`);
  await page
    .getByRole('link', { name: /^Restore…/ })
    .first()
    .click();
  await expect(page.getByText(/Everything that was created, changed or deleted in the cluster since/)).toBeVisible();
  await startWithTypedName(page, 'Restore etcd…', name, `Restore ${name}`);
}

/** Opens the review page for removing a host. */
export async function reviewRemoval(page: Page, plan: string, host: string): Promise<void> {
  await page.goto(`${plan}/cluster/hosts`);
  await page.getByRole('link', { name: 'Remove a host…' }).click();
  await expect(page.getByText('Choose a host, then press')).toBeVisible();
  await page.getByRole('combobox', { name: 'Host' }).click();
  await page.getByRole('option', { name: new RegExp(`^${host} `) }).click();
  await page.getByRole('button', { name: 'Show what will run' }).click();
  await expect(page.getByRole('heading', { name: 'Steps, in order' })).toBeVisible();
}

export async function startRemoval(page: Page, name: string, host: string): Promise<void> {
  await startWithTypedName(page, 'Remove a host…', name, `Remove ${host}`);
}

/**
 * Creates pods that obstruct draining `host`: the unmanaged pod `by-hand`, and a `held` pod whose disruption budget
 * needs another healthy pod. `held` can also run on `other`.
 */
export async function createDrainBlockingPods(
  host: string,
  other: string,
): Promise<{ released: (page: Page) => Promise<void> }> {
  const apply = (yaml: string) => lab.apply(other, yaml);
  const image = (await lab.ssh(other, "ctr -n k8s.io images ls -q | grep '/pause:' | head -n 1")).trim();
  await lab.kubectl(other, `label node ${host} ${other} held=yes --overwrite`);
  await lab.kubectl(other, `cordon ${other}`);
  await apply(`
apiVersion: v1
kind: Pod
metadata: {name: by-hand}
spec: {nodeName: ${host}, containers: [{name: main, image: ${image}}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: held}
spec:
  selector: {matchLabels: {app: held}}
  template:
    metadata: {labels: {app: held}}
    spec: {nodeSelector: {held: 'yes'}, containers: [{name: main, image: ${image}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ill, labels: {app: held}}
spec:
  nodeName: ${other}
  containers: [{name: main, image: ${image}, readinessProbe: {tcpSocket: {port: 9}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: held}
spec: {minAvailable: 1, selector: {matchLabels: {app: held}}}
`);
  const pods = () => lab.kubectl(other, "get pods --no-headers -o wide | awk '{print $2, $7}' | sort");
  await expect.poll(pods).toBe(`0/1 ${other}\n1/1 ${host}\n1/1 ${host}\n`);
  await lab.kubectl(other, `uncordon ${other}`);
  return {
    /** Waits until the run's log names the budget, then adds a healthy pod to unblock the eviction. */
    async released(page) {
      const told = async () => (await linesInPage(page)).map(({ text }) => text).join('\n');
      await expect
        .poll(told, { timeout: 15 * 60_000 })
        .toMatch(
          /default\/held-\S+ cannot be evicted; PodDisruptionBudgets in its namespace that allow no disruptions: held \(1 pods healthy, 1 needed\)/,
        );
      await apply(`apiVersion: v1
kind: Pod
metadata: {name: well, labels: {app: held}}
spec: {nodeName: ${other}, containers: [{name: main, image: ${image}}]}`);
    },
  };
}

/**
 * Writes through the API's virtual IP during an operation. Expects no acknowledged write to be lost, and no outage
 * longer than the open review page states.
 *
 * @param kubeconfig path of the kubeconfig
 */
export async function whileWriting(
  page: Page,
  kubeconfig: string,
  operation: string,
  run: () => Promise<void>,
): Promise<void> {
  const said = (await page.getByText(/^If \S+ moves to another host, the API is unavailable/).textContent()) ?? '';
  const announced = Number(/for up to (\d+) seconds/.exec(said)?.[1]);
  const writer = await startWriting(kubeconfig);
  await run().catch(async (error: unknown) => {
    await writer.stop().catch(() => {});
    throw error;
  });
  const { silentMs, lost } = await writer.stop();
  console.log(`${operation}: the API was silent for ${silentMs} ms at the longest, announced: ${announced} s`);
  expect(lost).toEqual([]);
  expect(silentMs).toBeLessThan(announced * 1000);
}

/** Re-signs the hosts' certificates as expired, with the same subjects and keys, then reboots the hosts. */
export async function expireCertificates(hosts: string[]): Promise<void> {
  for (const name of hosts)
    await lab.ssh(
      name,
      `set -e
       expire() { openssl x509 -in "$1" -signkey "$2" -days -1 > /tmp/old && { [ "$1" != "$2" ] || openssl pkey -in "$2" >> /tmp/old; } && cat /tmp/old > "$1"; }
       own=/var/lib/kubelet/pki/kubelet-client-current.pem
       [ ! -f $own ] || expire $own $own
       for each in /etc/kubernetes/pki/{apiserver,apiserver-etcd-client,etcd/{server,peer,healthcheck-client}}; do [ ! -f $each.crt ] || expire $each.{crt,key}; done`,
    );
  for (const act of ['kill', 'start']) for (const name of hosts) await lab.run(act, name);
}

export const nextVersion = 'v1.37.3';
const exec = promisify(execFile);

/**
 * Builds a bundle with the next Kubernetes minor version. Returns null if SLIPWAY_E2E_UPGRADE_LAB has no `make-bundle`.
 */
export async function nextBundle(facts: LabFacts): Promise<string | null> {
  const maker = path.resolve(process.env.SLIPWAY_E2E_UPGRADE_LAB ?? '../shared/lab/upgrade', 'make-bundle');
  if (!existsSync(maker)) return null;
  const next = path.join(path.dirname(facts.bundle), 'bundle-next');
  await exec(maker, [next], { env: { ...process.env, LAB_BUNDLE: facts.bundle } });
  // An install of the plan also needs the packages, add-ons, storage and Rainbond, which are the same for both versions.
  const shared = `cd "$0" && grep -vE ' images/(kube|etcd)-' sha256sums.txt | while read -r sum file; do
    [ -e "$1/$file" ] || { cp --link --parents "$file" "$1" && echo "$sum  $file" >> "$1/sha256sums.txt"; } || exit 1
  done`;
  await exec('bash', ['-c', shared, facts.bundle, next]);
  return next;
}

export async function installZstd({ bundle, hosts }: LabFacts): Promise<void> {
  const install = `lab/lab ssh "$1" 'cat > /tmp/zstd.deb && dpkg -i /tmp/zstd.deb' < "$0"/packages/debian-12/zstd_*.deb`;
  await Promise.all(hosts.map(({ name }) => exec('bash', ['-c', install, bundle, name])));
}
