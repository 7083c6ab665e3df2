import { randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lastGoodBackup } from '@/lib/recovery/last-good-backup';
import { checkBackups, repositoryOf, setTarget } from '@/lib/recovery/plan-repository';
import { backupSettings, recoveryKey } from '@/lib/recovery/settings';
import type { Target } from '@/lib/recovery/target';
import { speedUpKeys } from '@/lib/recovery/testing/fast-keys';
import { damageRepository, provideRestic } from '@/lib/recovery/testing/restic';
import { goldenInput } from '@/lib/runbook/testing';
import { FakeHosts } from '@/lib/runs/testing/fake-hosts';
import { stopQueue } from '@/lib/runs/worker/queue';
import { createCredential, credentialSecret } from '@/lib/store/credentials';
import { createPlan, deletePlan, getPlan } from '@/lib/store/plans';
import { seal, unseal } from '@/lib/store/seal';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { normalizeRecoveryKey, planFromBackup } from '../restore-platform/plan-from-backup';
import { awaitsRestore } from '../restore-platform/progress';
import { backupSchedule, scheduleBackupsForNewCluster } from './schedule';
import { runBackup } from './testing/run-backup';
import { sampleBackupRunbook } from './testing/samples';

/** These tests use the real engine, database and restic, with in-memory hosts. */

const user = { id: 'test' };
const volume = randomBytes(2_000_000);
const { plan } = goldenInput('rainbond-three-hosts');
plan.hosts = plan.hosts.slice(0, 1);
let database: TestDatabase;
let planId: string;
let target: Extract<Target, { kind: 'folder' }>;
let key: string;
let home: string;

beforeAll(async () => {
  [database] = await Promise.all([testDatabase(), provideRestic()]);
  const made = await createCredential({ name: 'hosts', secret: { kind: 'password', password: 'of the hosts' } });
  for (const host of plan.hosts) host.ssh.credential = 'credential' in made ? made.credential.id : '';
  await createCredential({ name: 'of another plan', secret: { kind: 'password', password: 'not in the backup' } });
  ({ planId } = await createPlan({ document: plan, userId: user.id }));
  await database.db.planSecret.create({ data: { planId, key: 'rainbond-administrator', sealed: seal('the login') } });
  target = { kind: 'folder', path: await mkdtemp(path.join(tmpdir(), 'target-')) };
  home = await mkdtemp(path.join(tmpdir(), 'host-'));
  await mkdir(`${home}/data`);
  await writeFile(`${home}/data/file`, volume);
}, 300_000);
afterAll(() => stopQueue().then(database.close));

/** @param breaks the id of a step that fails */
function backUp(breaks = '') {
  const hosts = new FakeHosts();
  hosts.behaviours.set(breaks, { exitCode: 2 });
  return runBackup(database, planId, sampleBackupRunbook(plan, target.path), { home, hosts });
}
const catalog = async (of = planId) => (await backupSettings(of))?.catalog.map(({ id }) => id);

/** The runs that have snapshots in either repository. */
async function owners() {
  const { repository } = await repositoryOf(planId, { patient: false });
  const all = [...(await repository.snapshots()), ...(await repository.volumes.snapshots())];
  return new Set(all.flatMap(({ tags }) => tags.flatMap((tag) => /^backup:(.+)/.exec(tag)?.[1] ?? [])));
}

describe('platform backups', { timeout: 600_000 }, () => {
  const runs: string[] = [];

  test('a new cluster gets a backup schedule unless the user has disabled it', async () => {
    await scheduleBackupsForNewCluster(planId, plan, user);
    expect((await backupSchedule.read(planId))?.settings).toMatchObject({ every: 'day', keep: 7 });
    await backupSchedule.save(planId, null, user);
    await scheduleBackupsForNewCluster(planId, plan, user);
    expect(await backupSchedule.read(planId)).toBeNull();
  });

  test('a backup requires a manifest and first deletes data from failed runs', async () => {
    await setTarget(planId, target);
    key = await recoveryKey(planId);
    speedUpKeys(target.path, key);
    await backUp('back-up-commit/node-1');
    // The first backup created the volumes repository.
    speedUpKeys(target.path, key);
    const failed = await backUp('back-up-commit/node-1');
    expect(await owners()).toEqual(new Set([failed.runId]));
    expect([await catalog(), await lastGoodBackup(planId)]).toEqual([[], null]);
    const { runId, errors } = await backUp();
    runs.unshift(runId);
    expect([errors, await catalog()]).toEqual([[], [runId]]);
    expect((await lastGoodBackup(planId))?.kind).toBe('platform');
  });

  test('retention keeps the newest backups and no data from failed runs', async () => {
    runs.unshift((await backUp()).runId);
    runs.unshift((await backUp()).runId);
    expect(await catalog()).toEqual(runs.slice(0, 2));
    const { repository, settings } = await repositoryOf(planId, { patient: false });
    expect(await owners()).toEqual(new Set(runs.slice(0, 2)));
    const saved = settings.catalog[1]?.parts.volume_shop_manual7;
    const read = await repository.volumes.read(saved?.snapshot ?? '', 'file', buffer);
    expect(read.equals(volume)).toBe(true);
    expect((await checkBackups(planId)).problem).toBeNull();
  });

  test('rejects a backup target that contains another cluster’s backups', async () => {
    const other = await createPlan({ document: plan, userId: user.id });
    await expect(setTarget(other.planId, target)).rejects.toMatchObject({ code: 'backup-not-empty' });
    expect((await backupSettings(other.planId))?.target).toBeNull();
  });

  test('restores a deleted plan with its secrets and only its own credentials', async () => {
    await deletePlan(planId);
    expect(await recoveryKey(planId)).toBe(key);
    await database.db.credential.deleteMany();
    const wrong = planFromBackup({ target, key: normalizeRecoveryKey('A'.repeat(32)), source: '/none' }, user);
    await expect(wrong).rejects.toMatchObject({ code: 'backup-wrong-key' });
    const typed = ` ${key.toLowerCase().replaceAll('-', ' ')}\n`;
    ({ planId } = await planFromBackup({ target, key: normalizeRecoveryKey(typed), source: '/none' }, user));
    expect((await getPlan(planId)).document).toEqual(plan);
    const secrets = await database.db.planSecret.findMany({ where: { planId } });
    expect(secrets.map(({ sealed }) => unseal(sealed))).toEqual(['the login']);
    expect(await credentialSecret(plan.hosts[0]?.ssh.credential ?? '')).toMatchObject({
      secret: { password: 'of the hosts' },
    });
    expect(await database.db.credential.count()).toBe(1);
    expect([await awaitsRestore(planId), await catalog()]).toEqual([true, runs.slice(0, 2)]);
  });

  test('backing up a restored plan preserves the original plan’s backups', async () => {
    const { runId } = await backUp();
    expect(await catalog()).toEqual([runId, ...runs.slice(0, 2)]);
  });

  test('a damaged backup stays marked as damaged after a target outage', async () => {
    await damageRepository((await repositoryOf(planId, { patient: false })).repository.volumes.location);
    expect((await checkBackups(planId)).problem?.code).toBe('backup-damaged');
    await rm(target.path, { recursive: true });
    expect((await checkBackups(planId)).problem?.code).toBe('backup-no-repository');
    expect(await lastGoodBackup(planId)).toBeNull();
    expect((await backUp()).errors).toMatchObject([{ part: 'transfer', code: 'backup-no-repository' }]);
  });
});
