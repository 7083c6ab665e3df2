import { randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Installed } from '@/lib/cluster/installed';
import { checkBackups, repositoryOf, setTarget } from '@/lib/recovery/plan-repository';
import { backupSettings } from '@/lib/recovery/settings';
import { speedUpKeys } from '@/lib/recovery/testing/fast-keys';
import { provideRestic } from '@/lib/recovery/testing/restic';
import { goldenInput } from '@/lib/runbook/testing';
import { listRuns } from '@/lib/runs/runs';
import { FakeHosts } from '@/lib/runs/testing/fake-hosts';
import { stopQueue } from '@/lib/runs/worker/queue';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { loadBackupAndTaskProblems } from '@/lib/watch/upkeep';
import { deletePlanBackup } from './delete';
import { backupOverview } from './overview';
import { runBackup } from './testing/run-backup';
import { sampleBackupRunbook } from './testing/samples';

const { plan } = goldenInput('rainbond-three-hosts');
for (const host of plan.hosts.slice(1)) host.roles = host.roles.filter((role) => role !== 'build');
let database: TestDatabase;
let planId: string;
let home: string;

beforeAll(async () => {
  [database] = await Promise.all([testDatabase(), provideRestic()]);
  ({ planId } = await createPlan({ document: plan, userId: 'test' }));
  home = await mkdtemp(path.join(tmpdir(), 'partial-'));
  await Promise.all(['data', 'target'].map((name) => mkdir(path.join(home, name))));
  await writeFile(`${home}/data/file`, randomBytes(100_000));
  await setTarget(planId, { kind: 'folder', path: `${home}/target` });
}, 300_000);
afterAll(
  () =>
    stopQueue()
      .then(database.close)
      .then(() => rm(home, { recursive: true })),
  60_000,
);

const catalog = async () => (await backupSettings(planId))?.catalog ?? [];
const ids = async () => (await catalog()).map(({ id }) => id);
const missing = async () =>
  (await catalog())[0]?.missing.map(({ what, name, why, detail }) => [name || what, why, detail]);
const backUp = async (hosts = new FakeHosts(), node = 'node-3') =>
  (await runBackup(database, planId, sampleBackupRunbook(plan, `${home}/target`, 1), { home, hosts, node })).runId;
const open = async () => (await repositoryOf(planId, { patient: true })).repository;

describe('with a retention of one backup', { timeout: 900_000 }, () => {
  let complete: string;
  let partial: string;

  test('a backup that loses the first control plane omits only that host’s build folder and volumes', async () => {
    complete = await backUp();
    speedUpKeys(`${home}/target`, (await open()).access.key);
    expect(await missing()).toEqual([]);
    const hosts = new FakeHosts();
    hosts.on = (point, _host, what) =>
      void (point === 'follow' && what.startsWith('back-up-objects') && hosts.away.add('node-1'));
    partial = await backUp(hosts, 'node-1');
    expect(await missing()).toEqual(
      ['node-1', 'shop/manual7', 'rbd-system/rbd-hub'].map((name) => [name, 'unreachable', 'node-1']),
    );
    expect(await ids()).toEqual([partial, complete]);
  });

  test('a partial backup lists a failed dump, a rejected volume and a new claim as missing', async () => {
    const hosts = new FakeHosts();
    hosts.behaviours
      .set('back-up-mysql/node-1', { exitCode: 1, output: 'No MySQL server is responding\n' })
      .set('back-up-volume/volume-1', { exitCode: 1, output: 'mounting\nexceeded quota\n' })
      .set('back-up-claims/node-1', { exitCode: 1, output: 'Not saved (bound later): shop/new\n' });
    const runId = await backUp(hosts);
    expect(await missing()).toEqual([
      ['shop/new', 'new', 'bound later'],
      ['mysql', 'failed', 'No MySQL server is responding'],
      ['shop/manual7', 'failed', 'exceeded quota'],
    ]);
    expect((await catalog())[0]?.volumes).toMatchObject([{ claim: 'rbd-hub' }]);
    // The older backups are retained because they contain the last dump and the volume's last copy.
    expect(await ids()).toEqual([runId, partial, complete]);
  });

  test('a partial backup is reported as partial and does not count as the last good backup', async () => {
    expect(await listRuns({ planId })).toMatchObject(
      [true, true, false].map((partial) => ({ state: 'succeeded', partial })),
    );
    expect(await backupOverview(planId)).toMatchObject({
      warning: { kind: 'partial' },
      lastGood: { at: (await catalog())[2]?.at },
    });
    const alert = (await loadBackupAndTaskProblems({ planId, plan } as Installed)).find(
      ({ kind }) => kind === 'backup-partial',
    );
    expect(alert?.missing).toContainEqual({
      what: 'volume',
      name: 'shop/manual7',
      why: 'failed',
      detail: 'exceeded quota',
    });
  });

  test('a backup with a lost part fails the integrity check, but its other parts remain available', async () => {
    const snapshot = (await catalog())[2]?.parts.volume_shop_manual7?.snapshot ?? '';
    await (await open()).volumes.forget([{ id: snapshot, time: '', tags: [] }]);
    expect((await checkBackups(planId, '1/4')).problem?.code).toBe('backup-damaged');
    expect((await catalog())[2]).toMatchObject({
      volumes: [{ claim: 'rbd-hub' }],
      missing: [{ name: 'shop/manual7', why: 'lost' }],
    });
  });

  test('a backup is deleted from both repositories, but not while a run uses the target', async () => {
    const setState = (state: string) => database.db.run.update({ where: { id: partial }, data: { state } });
    await setState('running');
    await expect(deletePlanBackup(planId, complete)).rejects.toMatchObject({ code: 'backup-busy' });
    await setState('succeeded');
    await deletePlanBackup(planId, complete);
    await expect(deletePlanBackup(planId, complete)).rejects.toMatchObject({ code: 'backup-not-found' });
    const repository = await open();
    const left = [...(await repository.snapshots()), ...(await repository.volumes.snapshots())];
    expect(left.flatMap(({ tags }) => tags)).not.toContain(`backup:${complete}`);
    expect([(await checkBackups(planId)).problem, (await ids()).length]).toEqual([null, 2]);
  });
});
