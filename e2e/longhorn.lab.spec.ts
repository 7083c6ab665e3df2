import { expect, type Page, test } from '@playwright/test';
import { reopenPlatform, savePlatformForReuse } from './recovery/kept';
import { testSnapshotBackups } from './recovery/snapshot-backup';
import { newHosts } from './template/hosts';
import { type RunningConsole, startConsole } from './testing/console';
import {
  createOwner,
  field,
  install,
  openStep,
  planAddress,
  planWithWorkers,
  review,
  waitForSave,
} from './testing/journey';
import { type LabFacts, lab } from './testing/lab';
import { becomesHealthy, deleteReplica, longhorn, ofVolume, volumeOf } from './testing/longhorn';
import { screenshotVariants } from './testing/looks';
import { expectAsModelled } from './testing/model';
import { reviewRemoval, startRemoval } from './testing/operations';
import { choose } from './testing/rainbond';
import { expectRunSuccess } from './testing/run-log';
import { statefulWriter } from './testing/stateful-writer';
import { claim, expectStorageStatus, slowPollOptions, startReader, volumeWriterClient } from './testing/volume-writer';

/** Tests real Longhorn without Rainbond, with two replicas on two workers. node1 is the control plane. */
test.describe.configure({ mode: 'serial', timeout: 60 * 60_000 });
test.skip(!process.env.LAB_LONGHORN, 'runs as a scenario: see e2e/scenarios.ts');

/** The plan URL of a cluster left running by SLIPWAY_E2E_KEEP. If set, the initial install is skipped. */
const kept = process.env.SLIPWAY_E2E_PLAN;
const installTest = kept ? test.skip : test;

const workers = ['node2', 'node3'];

let facts: LabFacts;
let running: RunningConsole;
let page: Page;
let plan = kept ?? '';
/** `server` is the worker that initially exports the volume. `other` is the worker that writes to it. */
let server = '';
let other = '';
/** Records that the StatefulSet had saved when its host was killed. */
let records: string[];

test.beforeAll(async ({ browser }) => {
  test.setTimeout(15 * 60_000);
  if (kept) {
    ({ facts, running, page } = (await reopenPlatform(browser, kept)).platform);
    return;
  }
  await lab.run('bundle', 'standin', 'longhorn');
  await lab.run('down');
  facts = await newHosts('node1', ...workers);
  running = await startConsole();
  page = await browser.newPage();
  await createOwner(page, running.ownerLink);
  if (process.env.SLIPWAY_E2E_KEEP) await savePlatformForReuse({ facts, running, page }, null);
});
test.afterAll(() => kept || lab.end(running, page));

async function started(): Promise<void> {
  await page.goto(plan);
  await review(page);
  await install(page);
}

const installed = () => expectRunSuccess(page, page.getByText('Kubernetes is running on 3 nodes'));
const healthy = async () => becomesHealthy(await volumeOf('written'));
const servedBy = async () => ofVolume(await volumeOf('written'), '.status.currentNodeID');
const nothingLost = () =>
  expect.poll(() => volumeWriterClient(other).lostFor(server).catch(String), slowPollOptions).toEqual([]);

installTest('installs Longhorn and verifies it on both workers', async () => {
  await planWithWorkers(page, facts);
  plan = planAddress(page);
  console.log(`SLIPWAY_E2E_PLAN=${plan} SLIPWAY_DATA=${running.dataDir}`);
  await openStep(page, 'Storage');
  await choose(page, /^Storage$/, /^Longhorn/);
  await field(page, 'storage.replicas').fill('2');
  await waitForSave(page);
  await started();
  await installed();
  await statefulWriter.prepare();
  await expectStorageStatus(page, plan, 'Up');
});

testSnapshotBackups(() => ({ page, plan }), {
  storageClass: 'longhorn',
  current: 'overwrite',
  accessMode: 'ReadWriteOnce',
  async snapshotsAndClones() {
    const columns = 'custom-columns=:.metadata.name,:.metadata.deletionTimestamp';
    const snapshots = await longhorn(`get snapshots.longhorn.io -o ${columns}`);
    const volumes = await longhorn('get volumes.longhorn.io -o name');
    // Longhorn retains a volume's latest snapshot, marked as deleted, until a newer snapshot exists.
    return [...(snapshots.match(/^slipway-\S+(?= +<none>)/gm) ?? []), ...(volumes.match(/\S+\/slipway-\S+/g) ?? [])];
  },
});

test('a claim that is larger than the disks gets no replica', async () => {
  await claim('longhorn', '200Gi', 'large');
  const scheduled = async () => ofVolume(await volumeOf('large'), '.status.conditions[?(@.type=="Scheduled")].status');
  await expect.poll(scheduled, slowPollOptions).toBe('False');
  await lab.kubectl('node1', 'delete pvc large');
});

test('a volume is mounted and replicated on both workers', async () => {
  await claim('longhorn', '100Mi');
  await Promise.all(workers.map(startReader));
  server = await servedBy();
  other = workers.find((name) => name !== server) ?? '';
  await volumeWriterClient(other).start();
  await volumeWriterClient(other).goesOn();
  await nothingLost();
  await healthy();
  for (const name of workers)
    expect(await lab.ssh(name, 'ls /var/lib/longhorn/replicas/*/')).toContain('volume-head-000.img');
});

test('a second install changes nothing', async () => {
  await started();
  await expectRunSuccess(page, page.getByText('Succeeded'));
  await expect(page.getByText('No changes were needed')).toBeVisible();
});

test('a non-root StatefulSet starts on a new volume, which is empty and writable', async () => {
  await statefulWriter.start('longhorn', server, other);
  await becomesHealthy(await volumeOf(statefulWriter.claim));
});

test('writes continue when the volume’s host loses power, and storage is shown as degraded', async () => {
  const writer = volumeWriterClient(other);
  const before = (await writer.acknowledged()).length;
  records = await statefulWriter.acknowledged();
  await lab.run('kill', server);
  await writer.goesOn();
  await expectAsModelled(page, server, 'powered-off', { 'storage-io': 1000 * (await writer.longestPause(before)) });
  expect(await servedBy()).toBe(other);
  await expectStorageStatus(page, plan, 'Degraded');
});

test('the StatefulSet fails over with its data, without manual confirmation', async () => {
  await statefulWriter.writesOn(other);
  const [resumed] = await statefulWriter.acknowledged();
  console.log(
    `the StatefulSet wrote again ${Math.round(Number(resumed) - (await lab.killedAt(server)) / 1000)} s after the kill`,
  );
  expect(await statefulWriter.stored()).toEqual(expect.arrayContaining(records));
  await statefulWriter.remove();
});

test('the restarted host resyncs and reads all acknowledged data', async () => {
  await lab.run('start', server);
  await nothingLost();
  await healthy();
  await expectStorageStatus(page, plan, 'Up');
});

test('reports a missing replica on a wiped disk, and another install repairs it', async () => {
  await lab.ssh(server, 'rm -rf /var/lib/longhorn/{longhorn-disk.cfg,replicas}; sync -f /var/lib/longhorn');
  await lab.run('kill', server);
  await lab.run('start', server);
  await expectStorageStatus(page, plan, 'A replica is missing: default/written');
  await screenshotVariants(page, 'lab-longhorn-copy-missing', () =>
    expect(page.locator('[data-capability="storage-io"]')).toContainText('default/written', slowPollOptions),
  );
  await page.setViewportSize({ width: 1440, height: 900 });
  await started();
  await installed();
  await healthy();
  expect(await lab.ssh(server, 'ls /var/lib/longhorn/replicas/*/')).toContain('volume-head-');
  await nothingLost();
});

test('the volume recovers automatically after all hosts lose power', async () => {
  await lab.run('kill', 'node1', ...workers);
  await lab.run('start', 'node1', ...workers);
  await volumeWriterClient(other).goesOn();
  await nothingLost();
  await healthy();
});

test('removing a host moves a volume’s only replica first and deletes the Longhorn node', async () => {
  const volume = await volumeOf('written');
  await longhorn(`patch volumes.longhorn.io ${volume} --type merge -p '{"spec": {"numberOfReplicas": 1}}'`);
  await deleteReplica(volume, other);
  await lab.kubectl('node1', `delete deployment reader-${server} --ignore-not-found`);
  await reviewRemoval(page, plan, server);
  await expect(page.getByText(/instance-manager-.* is evicted when its operator allows it/)).toBeVisible();
  // If all attachers or provisioners are on this host, their budgets allow no eviction.
  const blocked = await page.getByText(/PodDisruptionBudget \S+ requires all/).allTextContents();
  expect(blocked.filter((line) => !/PodDisruptionBudget csi-(attacher|provisioner) /.test(line))).toEqual([]);
  await expect(page.getByText(`can be used only on ${server}`)).toHaveCount(0);
  const risks = page.getByRole('checkbox', { name: 'I accept the listed risks' });
  if (await risks.isVisible()) await risks.check();
  await startRemoval(page, 'lab', server);
  await expectRunSuccess(page, page.getByText(`${server} was removed from the cluster`));
  await volumeWriterClient(other).goesOn();
  expect(await volumeWriterClient(other).lostFor(other)).toEqual([]);
  expect(await longhorn('get nodes.longhorn.io -o name')).toBe(`node.longhorn.io/${other}\n`);
  await expectStorageStatus(page, plan, 'Up');
});
