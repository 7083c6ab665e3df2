import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from '@playwright/test';
import { storageSchema } from '@/lib/plan/schema';
import { findDatabase } from './recovery/database';
import { reopenPlatform, savePlatformForReuse } from './recovery/kept';
import { newSlipway, type Platform } from './recovery/platform';
import { loginOf, signIn } from './smoke/ready';
import { lowerCpuRequests } from './smoke/storage';
import { changePlan } from './testing/change-plan';
import { install, planAddress, planForLab, review } from './testing/journey';
import { lab } from './testing/lab';
import { planApi } from './testing/plan-api';
import { acceptAllRisks } from './testing/preflight';
import {
  applicationVip,
  bundleWithRainbond,
  mysql,
  planRainbond,
  startMysql,
  waitForRainbondInstall,
} from './testing/rainbond';
import { addOrder, deployReferenceApp, type ReferenceApp, waitForOrders } from './testing/reference-app';
import { slowPollOptions } from './testing/volume-writer';

/**
 * Tests Rainbond on an external NFS server, with the real provisioner. NFS-Ganesha runs beside MySQL, and the hosts
 * mount it with the lab's userspace client.
 */
test.describe.configure({ mode: 'serial', timeout: 60 * 60_000 });
test.skip(!process.env.LAB_NFS_PROVISIONER, 'runs as a scenario: see e2e/scenarios.ts');

/** The plan URL of a cluster left running by SLIPWAY_E2E_KEEP. */
const kept = process.env.SLIPWAY_E2E_PLAN;
const server = mysql.node;
const exported = '/srv/lab-nfs';

/** `backups` is the backup target's folder, and `committed` has the orders in the backup. */
type State = { installed?: true; orders: ReferenceApp; backups?: string; committed: number[] };
let state = {} as State;
let platform: Platform;
let plan = kept ?? '';

const api = () => planApi(platform.page, plan);
const entry = () => applicationVip(platform.facts);
const folderOf = (volume: string) => `${volume.replace('/', '-')}-pvc-*`;
const onServer = async (command: string) => (await lab.ssh(server, `cd ${exported} && ${command}`)).trim();

const allOrders = () => waitForOrders(entry(), state.orders);

/** A request that timed out may have been committed, so each attempt uses a new ID. */
const commitOrder = () => expect(() => addOrder(entry(), state.orders, Date.now())).toPass(slowPollOptions);

async function expectPostgresOwnsItsFiles(): Promise<void> {
  const folder = folderOf((await findDatabase(platform.facts)).volume);
  expect(await onServer(`stat -c '%u:%g %a' ${folder} ${folder}/global/pg_control`)).toBe('999:999 700\n999:999 600');
}

test.beforeAll(async ({ browser }) => {
  test.setTimeout(25 * 60_000);
  if (kept) {
    ({ platform, state } = await reopenPlatform<State>(browser, kept));
    return;
  }
  await bundleWithRainbond('nfs');
  const facts = await lab.fresh(3);
  await lab.run('storage-clients', ...facts.hosts.map(({ name }) => name));
  const address = await startMysql();
  await lab.run('service', server, 'nfs', 'good');
  platform = await newSlipway(browser, facts);
  const { page } = platform;
  await planForLab(page, facts);
  await planRainbond(page, facts, address);
  const storage = storageSchema.parse({ kind: 'external-nfs', server: address, path: exported });
  await changePlan(page, (draft) => Object.assign(draft, { storage }));
  plan = planAddress(page);
  console.log(`SLIPWAY_E2E_PLAN=${plan} SLIPWAY_DATA=${platform.running.dataDir}`);
});
test.afterEach(async () => {
  if (kept || process.env.SLIPWAY_E2E_KEEP) await savePlatformForReuse(platform, state);
});
test.afterAll(async () => {
  if (kept || process.env.SLIPWAY_E2E_KEEP) return;
  await lab.end(platform?.running, platform?.page);
  if (state.backups) await rm(state.backups, { recursive: true });
});

test('one run installs the provisioner and Rainbond', async () => {
  test.skip(Boolean(state.installed));
  const { page } = platform;
  await acceptAllRisks(page, 'The lab has one NFS server and small hosts');
  await page.goto(plan);
  await review(page);
  await install(page);
  await expect(() => lowerCpuRequests()).toPass(slowPollOptions);
  await waitForRainbondInstall(page, 30);
  state.installed = true;
});

test('Rainbond’s claims are folders in the export', async () => {
  const folders = await onServer('ls -d rbd-system-*');
  expect(folders.replace(/^rbd-system-|-pvc-.*/gm, '').split('\n')).toEqual([
    'data-rbd-monitor-0',
    'minio-data-minio-0',
    'rbd-app-ui-data',
    'rbd-hub',
    'rbd-packages',
  ]);
  expect(await onServer('find rbd-system-rbd-hub-* -type f -print -quit')).not.toBe('');
});

test('the reference application’s non-root PostgreSQL stores its data on the server', async () => {
  const { page, running } = platform;
  const rainbond = await signIn(entry(), await loginOf(page, running.url, path.basename(plan)));
  state.orders ??= await deployReferenceApp(rainbond, entry());
  await commitOrder();
  await expectPostgresOwnsItsFiles();
});

test('a backup pauses PostgreSQL, and skips the provisioner’s claim', { tag: '@backup' }, async () => {
  const { volume } = await findDatabase(platform.facts);
  await api().idle();
  state.backups ??= await mkdtemp(path.join(tmpdir(), 'slipway-e2e-backups-'));
  await api().send('PUT', 'backups/target', { target: { kind: 'folder', path: state.backups } });
  await api().send('PUT', 'backups/schedule', { schedule: null });
  await api().send('PUT', `backups/volumes/${volume}`, { method: 'pause', pauseSeconds: 600 });
  state.committed = await allOrders();
  const run = await api().start('back-up-platform');
  await run.endsAs('succeeded');

  const log = await run.log();
  const { backups } = await api().send<{ backups: object[] }>('GET', 'backups');
  expect(backups[0], log).toMatchObject({ id: (await run.read()).id });
  const { volumes } = await api().send<{ volumes: { namespace: string; claim: string; last: unknown }[] }>(
    'GET',
    'backups/volumes',
  );
  const saved = volumes.find(({ namespace, claim }) => `${namespace}/${claim}` === volume);
  expect(saved, log).toMatchObject({ last: { method: 'paused' } });
  expect(volumes.map(({ namespace }) => namespace)).not.toContain('slipway-storage');
  expect(log).not.toContain('slipway-storage/nfs-root');
  expect(
    volumes.filter(({ last }) => !last),
    log,
  ).toEqual([]);
});

test('a restore returns the saved orders, with the files’ owners and modes', { tag: '@backup' }, async () => {
  const { volume } = await findDatabase(platform.facts);
  await commitOrder();
  // The restore keeps the volume's folder, so it must reset this mode.
  await onServer(`rm -rf archived-* && chmod 750 ${folderOf(volume)}`);
  await (await api().start('restore-volume', { volume })).endsAs('succeeded');
  expect(await allOrders()).toEqual(state.committed);
  await expectPostgresOwnsItsFiles();
  await commitOrder();

  await (await api().start('finish-volume-restore')).endsAs('succeeded');
  // The provisioner archives the safety copy's folder.
  await expect.poll(() => onServer('find archived-* -maxdepth 1 -name PG_VERSION'), slowPollOptions).not.toBe('');
});
