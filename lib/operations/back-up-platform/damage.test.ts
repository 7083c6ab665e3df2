import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lastGoodBackup } from '@/lib/recovery/last-good-backup';
import { checkBackups, repositoryOf, setTarget } from '@/lib/recovery/plan-repository';
import type { Repository } from '@/lib/recovery/repository';
import { backupSettings } from '@/lib/recovery/settings';
import { withStorage } from '@/lib/recovery/storage/with-storage';
import { speedUpKeys } from '@/lib/recovery/testing/fast-keys';
import { damageRepository, provideRestic } from '@/lib/recovery/testing/restic';
import { realRestic } from '@/lib/recovery/testing/servers';
import { createVolumesRepository } from '@/lib/recovery/volumes/access';
import { goldenInput } from '@/lib/runbook/testing';
import { stopQueue } from '@/lib/runs/worker/queue';
import { createPlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { runBackup } from './testing/run-backup';
import { sampleBackupRunbook } from './testing/samples';

const { plan } = goldenInput('rainbond-three-hosts');
plan.hosts = plan.hosts.slice(0, 1);
const home = mkdtempSync(path.join(tmpdir(), 'repair-'));
let database: TestDatabase;
let planId: string;
let repository: Repository;

beforeAll(async () => {
  [database] = await Promise.all([testDatabase(), provideRestic()]);
  ({ planId } = await createPlan({ document: plan, userId: 'test' }));
  mkdirSync(`${home}/data`);
  await setTarget(planId, { kind: 'folder', path: `${home}/target` });
  ({ repository } = await repositoryOf(planId, { patient: true }));
  await withStorage(repository.volumes.access, (storage) => createVolumesRepository(repository.access, storage));
  speedUpKeys(repository.location, repository.access.key);
}, 300_000);
afterAll(
  () =>
    stopQueue()
      .then(database.close)
      .then(() => rmSync(home, { recursive: true })),
  60_000,
);

const catalog = async () => (await backupSettings(planId))?.catalog ?? [];

/** Backs up this content with a retention of two, and no scheduled checks. */
async function backUp(content: Buffer) {
  writeFileSync(`${home}/data/file`, content);
  const runbook = sampleBackupRunbook(plan, repository.location, 2);
  // Concurrent transfers of the same content would store it several times.
  runbook.steps.forEach((step, index) => void step.needs.push(...runbook.steps.slice(0, index).map(({ id }) => id)));
  expect((await runBackup(database, planId, runbook, { home })).errors).toEqual([]);
}

/** The size of the file that each backup restores, newest first, or why it doesn't. */
const restoredSizes = async () =>
  Promise.all(
    (await catalog()).map(({ parts: { volume_shop_manual7: saved } }) =>
      saved
        ? repository.volumes.read(saved.snapshot, 'file', buffer).then(
            ({ length }) => length,
            ({ code }) => code,
          )
        : 'missing',
    ),
  );

const commandsOf = (language: string) =>
  readFileSync(`docs/${language}/operate/backup-repository.md`, 'utf8').match(/(?<=^ {7})\S.*/gm) ?? [];

/** Follows the guide's steps for a damaged repository. */
async function repair({ location, access }: Repository, content: Buffer) {
  const [setLocation = '', ...commands] = commandsOf('en');
  const PATH = `${path.dirname(await realRestic())}:${process.env.PATH}`;
  const env = { ...process.env, PATH, RESTIC_PASSWORD: access.key, RESTIC_CACHE_DIR: `${home}/cache` };
  let ids = '';
  for (const command of commands) {
    if (command.includes('repair snapshots')) await backUp(content);
    const script = `${setLocation.replace(/=.*/, `=${location}`)}\n${command.replace(/\bID$/, ids)}`;
    const { status, stderr } = spawnSync('bash', ['-c', script], { cwd: home, env, encoding: 'utf8' });
    expect(status, stderr).toBe(command.includes(' check ') ? 1 : 0);
    ids = /^restic repair packs (.+)/m.exec(stderr)?.[1] ?? '';
  }
}

describe('with real restic', { timeout: 900_000 }, () => {
  const content = randomBytes(200_000);

  test('the last good copy does not expire when a later backup is damaged', async () => {
    await backUp(randomBytes(100));
    await backUp(content);
    await damageRepository(repository.volumes.location);
    await backUp(content);
    expect(await restoredSizes()).toEqual(['backup-damaged', 'backup-damaged', 100]);
    expect((await backupSettings(planId))?.lastCheck?.problem?.code).toBe('backup-damaged');
    expect(await lastGoodBackup(planId)).toBeNull();
  });

  test('the guide’s repair heals older backups whose data the volume still has', async () => {
    expect(commandsOf('zh')).toEqual(commandsOf('en'));
    await repair(repository.volumes, content);
    expect((await checkBackups(planId)).problem).toBeNull();
    expect(await restoredSizes()).toEqual([200_000, 200_000, 200_000, 100]);
  });

  test('data that no volume has any more is listed as missing after the repair', async () => {
    await damageRepository(repository.volumes.location);
    await checkBackups(planId);
    await repair(repository.volumes, randomBytes(300));
    expect((await checkBackups(planId)).problem?.values?.detail).toContain('is incomplete');
    expect((await checkBackups(planId)).problem).toBeNull();
    expect(await restoredSizes()).toEqual([300, 'missing', 'missing', 'missing', 100]);
  });

  test('the main repository is repaired in the same way, and retention then continues', async () => {
    await damageRepository(repository.location);
    expect((await checkBackups(planId)).problem?.code).toBe('backup-damaged');
    await repair(repository, randomBytes(400));
    await checkBackups(planId);
    expect((await checkBackups(planId)).problem).toBeNull();
    await backUp(randomBytes(500));
    expect(await restoredSizes()).toEqual([500, 400]);
  });
});
