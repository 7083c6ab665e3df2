import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { longhornReleases, longhornRelease as newer } from '@/lib/modules/storage/longhorn/release';
import { storageSchema } from '@/lib/plan/schema';
import { newHosts } from './template/hosts';
import { changePlan } from './testing/change-plan';
import { type RunningConsole, startConsole } from './testing/console';
import { createOwner, install, planAddress, planWithWorkers, review, waitForSave } from './testing/journey';
import { type LabFacts, lab } from './testing/lab';
import { becomesHealthy, longhorn, ofVolume, volumeOf } from './testing/longhorn';
import { startWithTypedName } from './testing/operations';
import { type PlanApi, planApi } from './testing/plan-api';
import { expectRunSuccess } from './testing/run-log';
import { statefulWriter } from './testing/stateful-writer';
import { claim, slowPollOptions, startReader, volumeWriterClient } from './testing/volume-writer';

/** Upgrades between the two newest real releases, with a block volume and a shared volume under writes, and a detached one. */
test.describe.configure({ mode: 'serial', timeout: 60 * 60_000 });
test.skip(!process.env.LAB_LONGHORN, 'runs as a scenario: see e2e/scenarios.ts');

const older = longhornReleases.at(-2);
const workers = ['node2', 'node3'];
const sharedWriter = volumeWriterClient('node3');

let facts: LabFacts;
let running: RunningConsole;
let page: Page;
let plan: string;
let api: PlanApi;
let backups: string;

test.beforeAll(async ({ browser }) => {
  test.setTimeout(15 * 60_000);
  backups = await mkdtemp(path.join(tmpdir(), 'slipway-e2e-backups-'));
  await lab.run('bundle', 'standin', 'longhorn');
  await lab.run('down');
  facts = await newHosts('node1', ...workers);
  running = await startConsole();
  page = await browser.newPage();
  await createOwner(page, running.ownerLink);
});
test.afterAll(async () => {
  await lab.end(running, page);
  await rm(backups, { recursive: true, force: true });
});

const field = (objects: string, jsonPath: string) => longhorn(`get ${objects} -o 'jsonpath={${jsonPath}}'`);
const engines = async () => new Set((await field('volumes.longhorn.io', '..currentImage')).match(/(?<=:v)\S+/g));
/** What an upgrade must preserve. The pods' containers would change if Longhorn remounted a volume. */
const preserved = () =>
  Promise.all([
    field('settings.longhorn.io rwx-volume-fast-failover storage-over-provisioning-percentage', '..value'),
    field('settings.longhorn.io replica-replenishment-wait-interval', '.value'),
    field('daemonset longhorn-manager', '.spec.template.spec.containers[0].resources'),
    field('storageclasses', '.items[*].metadata.annotations'),
    lab.kubectl('node1', "get pods -o 'jsonpath={..containerID}'"),
  ]);

async function expectRefusal(version: string, text: RegExp): Promise<void> {
  await page.goto(`${plan}/operations/upgrade-longhorn?version=${version}`);
  await expect(page.getByText(text).first()).toBeVisible();
  await expect(api.start('upgrade-longhorn', { version })).rejects.toThrow();
}

async function installPlan(result: string): Promise<void> {
  await page.goto(plan);
  await review(page);
  await install(page);
  await expectRunSuccess(page, page.getByText(result));
}

test('installs the older release and starts the writers', async () => {
  await planWithWorkers(page, facts);
  await waitForSave(page);
  plan = planAddress(page);
  api = planApi(page, plan);
  await changePlan(page, (edited) => {
    edited.storage = storageSchema.parse({ kind: 'longhorn', replicas: 2, productionSettings: true, release: older });
  });
  await installPlan('Kubernetes is running on 3 nodes');
  await statefulWriter.prepare();
  await claim('longhorn', '100Mi');
  await claim('longhorn', '100Mi', 'idle');
  await Promise.all(workers.map(startReader));
  await sharedWriter.start();
  await statefulWriter.start('longhorn', 'node2', 'node3');
  for (const name of ['written', statefulWriter.claim]) await becomesHealthy(await volumeOf(name));
  expect(await engines()).toEqual(new Set([older]));

  await longhorn(`patch settings.longhorn.io replica-replenishment-wait-interval --type merge -p '{"value": "601"}'`);
  const instanceManagers = await field('pods -l longhorn.io/component=instance-manager', '.items[*].metadata.name');
  for (const pod of instanceManagers.trim().split(' '))
    await longhorn(`exec ${pod} -- ln -sf /host/usr/local/lib/lab-storage/sg_raw /usr/local/bin/sg_raw`);
});

test('refuses a skipped minor version, a degraded volume and a missing backup', async () => {
  await api.idle();
  await expectRefusal('1.99.0', /one minor version at a time/);
  const volume = await volumeOf(statefulWriter.claim);
  const wantReplicas = (count: number) =>
    longhorn(`patch volumes.longhorn.io ${volume} --type merge -p '{"spec": {"numberOfReplicas": ${count}}}'`);
  await wantReplicas(3);
  await expect.poll(() => ofVolume(volume, '.status.robustness'), slowPollOptions).toBe('degraded');
  await expectRefusal(newer, /data-ledger-0 is degraded/);
  await wantReplicas(2);
  await becomesHealthy(volume);
  await expectRefusal(newer, /No complete platform backup/);
  expect(await field('settings.longhorn.io current-longhorn-version', '.value')).toBe(`v${older}`);
});

test('completes a cancelled upgrade without restarting a writer or losing a write or a setting', async () => {
  await api.send('PUT', 'backups/target', { target: { kind: 'folder', path: backups } });
  await api.send('PUT', 'backups/schedule', { schedule: null });
  await (await api.start('back-up-platform')).endsAs('succeeded');
  const idle = await volumeOf('idle');
  await expect.poll(() => ofVolume(idle, '.status.state'), slowPollOptions).toBe('detached');
  const before = await preserved();
  const writes = (await sharedWriter.acknowledged()).length;

  const cancelled = await api.start('upgrade-longhorn');
  await cancelled.logs('Waiting for Longhorn:');
  await cancelled.cancel();
  await cancelled.endsAs('cancelled');
  await longhorn('rollout status daemonset longhorn-manager --timeout=600s');
  expect(await engines()).toEqual(new Set([older]));

  await page.goto(`${plan}/cluster/maintenance`);
  await page.getByRole('link', { name: 'Upgrade Longhorn…' }).click();
  await expect(page.getByText(/has already started/)).toBeVisible();
  await startWithTypedName(page, 'Upgrade Longhorn…', 'lab', 'Upgrade lab');
  await expectRunSuccess(page, page.getByText(`The cluster runs Longhorn ${newer}`));

  expect(await engines()).toEqual(new Set([newer]));
  expect(await preserved()).toEqual(before);
  const records = await statefulWriter.acknowledged();
  await expect
    .poll(async () => (await statefulWriter.acknowledged()).length, slowPollOptions)
    .toBeGreaterThan(records.length);
  // Without the page cache, the records come from the replicas.
  await lab.kubectl('node1', 'delete pod ledger-0');
  await expect
    .poll(() => statefulWriter.stored().catch(String), slowPollOptions)
    .toEqual(expect.arrayContaining(records));
  await sharedWriter.goesOn();
  await expect.poll(() => sharedWriter.lostFor('node2'), slowPollOptions).toEqual([]);
  console.log(`the shared volume's longest pause was ${await sharedWriter.longestPause(writes)} s`);
});

test('refuses a downgrade, and a later install changes nothing', async () => {
  await expectRefusal(older ?? '', /can’t be downgraded to/);
  await installPlan('Succeeded');
  await expect(page.getByText('No changes were needed')).toBeVisible();
});
