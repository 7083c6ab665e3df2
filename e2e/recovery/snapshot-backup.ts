import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { lab } from '../testing/lab';
import { type PlanApi, planApi } from '../testing/plan-api';
import { slowPollOptions } from '../testing/volume-writer';
import { type CounterVolume, counterWriter } from './counter-writer';

type Storage = CounterVolume & {
  /** How the restore handles the existing volume. */
  current: 'overwrite' | 'replace';
  /** Lists the snapshots and clones in the storage backend. */
  snapshotsAndClones(claim: string): Promise<string[]>;
};

const { claim } = counterWriter;
const volume = `default/${claim}`;

/** Declares the backup tests for a storage backend with snapshots. `-g @backup` reruns them on a reused cluster. */
export function testSnapshotBackups(cluster: () => { page: Page; plan: string }, storage: Storage): void {
  let api: PlanApi;
  let folder: string;
  /** The counter before the backup started and after it ended. */
  let before: number;
  let after: number;
  let checksum: string;

  const backups = async () => (await api.send<{ backups: { id: string }[] }>('GET', 'backups')).backups;
  async function leftovers(): Promise<string[]> {
    const objects = await lab.kubectl('node1', 'get pods,pvc,pv,configmaps --all-namespaces -o name');
    return [...(objects.match(/\S+\/slipway-backup-\S+/g) ?? []), ...(await storage.snapshotsAndClones(claim))];
  }
  async function expectCleanedUp(): Promise<void> {
    // Check the lease immediately: it would expire during a wait and hide a run that failed to clean up.
    expect(await lab.ssh('node1', 'ls /var/lib/slipway/leases')).toBe('');
    await expect.poll(leftovers, slowPollOptions).toEqual([]);
  }

  test('a volume is backed up from a snapshot while it is written', { tag: '@backup' }, async () => {
    api = planApi(cluster().page, cluster().plan);
    await api.idle();
    folder = await mkdtemp(path.join(tmpdir(), 'slipway-e2e-backups-'));
    await api.send('PUT', 'backups/target', { target: { kind: 'folder', path: folder } });
    await api.send('PUT', 'backups/schedule', { schedule: null });
    await counterWriter.start(storage);
    checksum = await counterWriter.replaceFiller();

    before = await counterWriter.advances();
    const run = await api.start('back-up-platform');
    await run.endsAs('succeeded');
    after = await counterWriter.advances();

    const log = await run.log();
    expect(await backups(), log).toMatchObject([{ id: (await run.read()).id }]);
    const { volumes } = await api.send<{ volumes: { claim: string }[] }>('GET', 'backups/volumes');
    const saved = volumes.find((each) => each.claim === claim);
    expect(saved, log).toMatchObject({ last: { method: 'snapshot' } });
    await expectCleanedUp();
  });

  test('a restore interrupts a backup, and both counters are from one point in time', { tag: '@backup' }, async () => {
    expect(await counterWriter.replaceFiller()).not.toBe(checksum);
    const interrupted = await api.start('back-up-platform');
    const run = await api.start('restore-volume', { volume, current: storage.current });
    await interrupted.endsAs('cancelled');
    await run.endsAs('succeeded');
    await counterWriter.advances();

    const { first, second } = await counterWriter.foundAtStart();
    expect([second, second + 1]).toContain(first);
    expect(second).toBeGreaterThanOrEqual(before);
    expect(second).toBeLessThan(after);
    expect(await counterWriter.fillerChecksum()).toBe(checksum);
  });

  test('a cancelled backup leaves no snapshot or clone', { tag: '@backup' }, async () => {
    const earlier = await backups();
    await counterWriter.replaceFiller();
    const run = await api.start('back-up-platform');
    // The snapshot, its clone and the mount all exist once the backup starts reading.
    await run.logs(`${volume}: reading`);
    await run.cancel();
    await run.endsAs('cancelled');

    await expectCleanedUp();
    expect(await backups()).toEqual(earlier);
    await counterWriter.advances();

    await counterWriter.remove();
    await api.send('PUT', 'backups/target', { target: null });
    await rm(folder, { recursive: true });
  });
}
