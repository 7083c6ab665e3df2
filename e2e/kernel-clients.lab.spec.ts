import { expect, test } from '@playwright/test';
import { newModuleSettings } from '@/lib/plan/new-choice';
import { type Plan, storageSchema } from '@/lib/plan/schema';
import { newSlipway, type Platform } from './recovery/platform';
import { changePlan } from './testing/change-plan';
import { allowForEmulation, relaxLonghornTimeouts, retryingTimeouts } from './testing/emulated';
import { install, planAddress, planForMachines, review } from './testing/journey';
import { lab } from './testing/lab';
import { saveScreenshot } from './testing/looks';
import { acceptAllRisks, runPreflight } from './testing/preflight';
import { expectRunSuccess } from './testing/run-log';
import { claim, startReader, volumeWriterClient } from './testing/volume-writer';

/** Tests the kernel's iSCSI and NFS clients, which container hosts replace, on one emulated worker. */
test.describe.configure({ mode: 'serial', timeout: 60 * 60_000 });
test.skip(!process.env.LAB_LONGHORN, 'runs as a scenario: see e2e/scenarios.ts');

const worker = 'node2';
const server = 'node3';
const exported = '/srv/lab-nfs';
let platform: Platform;

const serve = (configuration: string) => lab.run('service', server, 'nfs', configuration);
const setStorage = (storage: Plan['storage']) => changePlan(platform.page, (plan) => Object.assign(plan, { storage }));

/** Reruns the NFS checks, and returns the worker's results by check. */
async function nfsResults() {
  const results = await runPreflight(platform.page, ['nfs.mount']);
  return Object.fromEntries(results.filter(({ host }) => host === worker).map((each) => [each.check, each]));
}

test.beforeAll(async ({ browser }) => {
  await lab.run('bundle', 'standin', 'longhorn');
  await lab.run('down');
  await Promise.all([lab.run('up', 'node1'), lab.run('vm', '--images', worker)]);
  platform = await newSlipway(browser, await lab.facts(2));
  await planForMachines(platform.page, platform.facts);
  await allowForEmulation(platform.page);
});
test.afterAll(() => lab.end(platform?.running, platform?.page));

test('preflight names root_squash and other wrong exports, without mount.nfs', { tag: '@preflight' }, async () => {
  const { page } = platform;
  await lab.run('up', server);
  await serve('good');
  const address = (await lab.facts(3)).hosts[2]?.address;
  await setStorage(storageSchema.parse({ kind: 'external-nfs', server: address, path: exported }));
  // A plan's first preflight runs every check, and may reach its deadline before the NFS checks.
  await runPreflight(page);
  await lab.ssh(worker, 'mv /sbin/mount.nfs /root/');
  try {
    for (const [configuration, check, values] of [
      ['other-client', 'nfs.mount', { problem: 'notExported' }],
      ['read-only', 'nfs.mount', { problem: 'readOnly' }],
      ['all-squash', 'nfs.squash', { found: 'all' }],
      ['root-squash', 'nfs.squash', { found: 'denied' }],
    ] as const) {
      await serve(configuration);
      expect((await nfsResults())[check], configuration).toMatchObject({ severity: 'block', values });
    }
    await page.goto(`${planAddress(page)}/review`);
    const finding = page.getByText(/denies root access \(root_squash/).first();
    await expect(finding).toBeVisible({ timeout: 120_000 });
    await finding.scrollIntoViewIfNeeded();
    await saveScreenshot(page, 'lab-nfs-root-squash');
  } finally {
    await lab.ssh(worker, 'mv /root/mount.nfs /sbin/');
    await serve('good');
  }
  expect(await nfsResults()).toMatchObject({ 'nfs.mount': { state: 'passed' }, 'nfs.squash': { state: 'passed' } });
  expect(await lab.ssh(server, `ls -A ${exported}`)).toBe('');
});

test('Longhorn is installed, and a shared volume uses both clients', { tag: '@longhorn' }, async () => {
  const { page } = platform;
  await setStorage(Object.assign(newModuleSettings('storage', 'longhorn'), { replicas: 1 }));
  await acceptAllRisks(page, 'One emulated worker');
  await page.goto(planAddress(page));
  await review(page);
  await install(page);
  await relaxLonghornTimeouts();
  await retryingTimeouts(page, () => expectRunSuccess(page, page.getByText('Kubernetes is running on 2 nodes')));

  const writer = volumeWriterClient(worker);
  await claim('longhorn', '100Mi');
  await Promise.all([writer.start(), startReader(worker)]);
  await writer.goesOn();
  expect(await writer.lostFor(worker)).toEqual([]);
  expect(await lab.ssh(worker, 'cat /sys/class/iscsi_session/*/state')).toContain('LOGGED_IN');
  expect(await lab.ssh(worker, 'findmnt -rn -t nfs4 -o SOURCE')).toContain(':/pvc-');
});
