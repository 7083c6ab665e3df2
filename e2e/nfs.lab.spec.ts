import { expect, type Page, test } from '@playwright/test';
import { type RunningConsole, startConsole } from './console';
import { createOwner, install, openStep, planAddress, planForLab, review, saved, setRoles } from './journey';
import { type LabFacts, lab } from './lab';
import { picturesOf } from './looks';
import { startTyped } from './operations';
import { bundledImage, choose } from './rainbond';
import { endsWell } from './run-log';

/** The kernel's NFS server and clients, in two virtual machines that are workers: one server, then a pair with its switches. */
test.describe.configure({ mode: 'serial', timeout: 60 * 60_000 });
test.skip(!process.env.LAB_NFS_PROVISIONER, 'asked for by name: see CONTRIBUTING.md');

const folder = '/srv/rainbond';
const slowly = { timeout: 10 * 60_000, intervals: [3_000] };
let facts: LabFacts;
let running: RunningConsole;
let page: Page;
let plan = '';

test.beforeAll(async ({ browser }) => {
  await lab.run('bundle', 'standin', 'nfs');
  await lab.run('down');
  await Promise.all([lab.run('up', 'node1'), lab.run('vm', 'node2', 'node3')]);
  facts = await lab.facts(3);
  running = await startConsole();
  page = await browser.newPage();
  await createOwner(page, running.ownerLink);
});
test.afterAll(async () => {
  if (process.env.SLIPWAY_E2E_KEEP) return;
  await running?.stop(page);
  await lab.run('down');
});

async function installed(): Promise<void> {
  await page.goto(plan);
  await review(page);
  await install(page);
  await endsWell(page, page.getByText('Kubernetes runs on 3 nodes'), 40 * 60_000);
}

async function storageIs(said: string | RegExp): Promise<void> {
  await page.goto(`${plan}/cluster`);
  await expect(page.locator('[data-capability="storage-io"]')).toContainText(said, slowly);
}

async function reviewSwitch(): Promise<void> {
  await page.goto(`${plan}/cluster`);
  await page.getByRole('link', { name: 'Switch NFS…' }).click();
}

/** Names of the files that a pod on node2 has saved, in their order. Each is the second at which it was begun. */
const acknowledged = async () => (await lab.ssh('node2', 'cat /var/acknowledged/list || true')).match(/\d+/g) ?? [];
const goesOn = async () => {
  const before = (await acknowledged()).length;
  await expect.poll(async () => (await acknowledged()).length, slowly).toBeGreaterThan(before + 2);
};
async function lostOn(host: string, below = folder): Promise<number[]> {
  const wanted = await acknowledged();
  const there = new Set((await lab.ssh(host, `cat ${below}/default-written-*/*`)).split('\n'));
  return wanted.filter((name) => !there.has(name)).map(Number);
}
async function longestPause(since: number): Promise<number> {
  const times = (await acknowledged()).slice(since - 1).map(Number);
  return Math.max(...times.map((time, index) => time - (times[index - 1] ?? time)));
}

test('one host serves volumes that another node reads', async () => {
  await planForLab(page, facts);
  plan = planAddress(page);
  await openStep(page, 'Hosts');
  await setRoles(page, { node1: ['control plane', 'etcd'], node2: ['worker'], node3: ['worker'] });
  await openStep(page, 'Storage');
  await choose(page, /^Storage$/, /^NFS server on hosts/);
  const server = page.getByRole('group', { name: 'Runs on' });
  await server.getByRole('checkbox', { name: 'node1' }).uncheck();
  await server.getByRole('checkbox', { name: 'node2' }).check();
  await saved(page);
  await installed();
  expect(await lab.ssh('node2', `cat ${folder}/archived-*/proof`)).toBe('slipway-storage-proof\n');
});

test('a second host becomes its secondary, and gets what is there and what is written', async () => {
  await page.goto(plan);
  await openStep(page, 'Storage');
  await page.getByRole('radio', { name: /^A primary and a secondary/ }).check();
  await page.getByRole('group', { name: 'Secondary', exact: true }).getByRole('checkbox', { name: 'node3' }).check();
  await saved(page);
  await picturesOf(page, 'lab-nfs-form', () => expect(page.locator('[data-path="storage.path"]')).toBeVisible());
  await installed();
  expect(await lab.ssh('node3', `cat ${folder}/archived-*/proof`)).toContain('slipway-storage-proof\n');
  await lab.apply(
    'node1',
    `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: written}
spec: {storageClassName: nfs-client, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Mi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: writer}
spec:
  selector: {matchLabels: {app: writer}}
  template:
    metadata: {labels: {app: writer}}
    spec:
      nodeName: node2
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: ${bundledImage}
        command: [sh, -c, 'while sleep 2; do now=$(date +%s); echo $now | dd of=/data/$now conv=fsync && echo $now >> /acknowledged/list; done']
        volumeMounts: [{name: data, mountPath: /data}, {name: list, mountPath: /acknowledged}]
      volumes:
      - {name: data, persistentVolumeClaim: {claimName: written}}
      - {name: list, hostPath: {path: /var/acknowledged, type: DirectoryOrCreate}}`,
  );
  await goesOn();
  await storageIs('Up');
});

test('a folder without the pair’s mark, as of a disk that is not mounted, empties no copy', async () => {
  await lab.ssh('node2', `mv ${folder}/.slipway-pair /root/`);
  await storageIs(/The secondary gets no copies: .* is missing/);
  expect(await lab.ssh('node3', `ls -A ${folder}`)).toContain('.slipway-pair');
  await lab.ssh('node2', `mv /root/.slipway-pair ${folder}/`);
});

test('the primary hands over, and nothing that was saved is lost', async () => {
  const before = (await acknowledged()).length;
  await reviewSwitch();
  await startTyped(page, 'Switch NFS…', 'lab', 'Switch to the secondary');
  await endsWell(page, page.getByText('node3 serves the volumes'));
  await goesOn();
  console.log(`hand-over: ${await longestPause(before)} s without writes`);
  expect(await lostOn('node3')).toEqual([]);
  await storageIs('Up');
});

test('the primary loses its power; the switch loses only what its page says', async () => {
  const before = (await acknowledged()).length;
  await lab.run('kill', 'node3');
  await storageIs('node3 doesn’t answer');
  await reviewSwitch();
  await expect(page.getByText(/may still be serving/).first()).toBeVisible();
  await page.getByRole('checkbox', { name: /^The primary is switched off/ }).check();
  const said = (await page.getByText(/^All that was written since/).textContent()) ?? '';
  const since = Date.parse(/[\d-]+ [\d:]+ UTC/.exec(said)?.[0] ?? '') / 1000;
  await picturesOf(page, 'lab-nfs-switch', () => expect(page.locator('main h1')).toBeVisible());
  await startTyped(page, 'Switch NFS…', 'lab', 'Switch to the secondary');
  await endsWell(page, page.getByText('node2 serves the volumes'));
  await goesOn();
  const lost = await lostOn('node2');
  console.log(`lost primary: ${await longestPause(before)} s without writes, ${lost.length} files lost`);
  // A file is named when it is begun, and saved a moment later.
  expect(lost.filter((time) => !(time >= since - 5))).toEqual([]);
});

test('switched on again it overwrites nothing; an install makes it the secondary, and keeps what it had', async () => {
  const lost = await lostOn('node2');
  await lab.run('start', 'node3');
  await expect
    .poll(() => lab.ssh('node3', 'cat /var/lib/slipway/nfs/problem || true'), slowly)
    .toContain('takes no copy');
  await storageIs('The secondary gets no copies');
  expect(await lostOn('node2')).toEqual(lost);
  await installed();
  await storageIs('Up');
  const missing = await lostOn('node3', `${folder}/.slipway-set-aside/*`);
  expect(lost.filter((time) => missing.includes(time))).toEqual([]);
  const newest = (await acknowledged()).at(-1);
  await expect.poll(() => lab.ssh('node3', `ls ${folder}/default-written-*`), slowly).toContain(newest);
});
