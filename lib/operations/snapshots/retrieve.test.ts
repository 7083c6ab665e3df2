import { mkdtemp, readdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import type { Manifest } from '@/lib/recovery/manifest';
import { repositoryOf, setTarget } from '@/lib/recovery/plan-repository';
import { speedUpKeys } from '@/lib/recovery/testing/fast-keys';
import { provideRestic } from '@/lib/recovery/testing/restic';
import { saveSmallBackup, smallSnapshots } from '@/lib/recovery/testing/small-backup';
import { snapshotParts } from '@/lib/runbook/transfer';
import { stopQueue } from '@/lib/runs/worker/queue';
import { createPlan } from '@/lib/store/plans';
import { seal } from '@/lib/store/seal';
import { dropOldSnapshots, folderOf, openSnapshot } from '@/lib/store/snapshots';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { restoreEtcd } from '../restore-etcd/operation';
import { prepareRestore } from '../restore-etcd/prepare';
import { chosenBackup } from '../restore-platform/chosen-backup';
import { backupList } from './backup-list';
import { refreshBackups } from './refresh';
import { removeBackup } from './remove-backup';
import { retrieveSnapshot } from './retrieve';

let database: TestDatabase;
let planId: string;
let truncated: Manifest;
let own: Manifest;
let foreign: Manifest;
let number = 0;

const addRun = (kind: string, state: string) =>
  database.db.run.create({
    data: {
      ...{
        id: crypto.randomUUID(),
        planId,
        kind,
        state,
        number: ++number,
        planRevision: 1,
        runbookSha256: '',
        createdBy: 'test',
      },
      runbook: { steps: [], hosts: [], watch: { kubeconfigOutput: 'admin' } },
    },
  });

beforeAll(async () => {
  [database] = await Promise.all([testDatabase(), provideRestic()]);
  ({ planId } = await createPlan({ document: samplePlan(), userId: 'test' }));
  const { id: runId } = await addRun('install', 'succeeded');
  const sealed = seal(`certificate-authority-data: ${btoa('current CA\n')}\n`);
  await database.db.runValue.create({ data: { runId, key: 'output:admin', sealed, secret: true } });
  await setTarget(planId, { kind: 'folder', path: await mkdtemp(`${tmpdir()}/target-`) });
  const { repository } = await repositoryOf(planId, { patient: true });
  speedUpKeys(repository.location, repository.access.key);
  truncated = await saveSmallBackup(repository, { planId, ca: 'current CA' }, { 'etcd.db': Buffer.alloc(100) });
  own = await saveSmallBackup(repository, { planId, ca: 'current CA' }, smallSnapshots);
  foreign = await saveSmallBackup(repository, { planId, ca: 'another CA' }, {});
}, 600_000);
afterAll(() => stopQueue().then(database.close));

describe('backups that exist only at the target', { timeout: 600_000 }, () => {
  test('a refresh lists remote backups with their origin, and a restore defaults to this cluster’s newest', async () => {
    expect(await backupList(planId)).toEqual([]);
    await refreshBackups(planId);
    expect((await backupList(planId)).map(({ origin }) => origin)).toEqual([
      'other-cluster',
      'this-cluster',
      'this-cluster',
    ]);
    expect((await chosenBackup(planId, '')).backup?.id).toBe(own.id);
  });

  test('retrieval stores nothing if the backup is incomplete, damaged, unknown or from another cluster', async () => {
    await expect(retrieveSnapshot(planId, foreign.id, 'etcd')).rejects.toMatchObject({ code: 'backup-other-cluster' });
    await expect(retrieveSnapshot(planId, truncated.id, 'mysql')).rejects.toMatchObject({ code: 'backup-no-snapshot' });
    await expect(retrieveSnapshot(planId, truncated.id, 'etcd')).rejects.toMatchObject({ code: 'backup-damaged' });
    await expect(retrieveSnapshot(planId, 'unknown', 'etcd')).rejects.toMatchObject({ code: 'backup-gone' });
    expect(await readdir(folderOf(planId))).toEqual([]);
  });

  test.each(['etcd', 'mysql'] as const)(
    'retrieves the %s snapshot unchanged and only once, and exempts it from retention',
    async (of) => {
      const id = await retrieveSnapshot(planId, own.id, of);
      await dropOldSnapshots(planId, of, 0);
      const content = await openSnapshot(planId, id);
      expect(content && smallSnapshots[snapshotParts[of]]?.equals(await buffer(content))).toBe(true);
      expect(await retrieveSnapshot(planId, own.id, of)).toBe(id);
      expect(await backupList(planId)).toHaveLength(3);
    },
  );

  test('a retrieved snapshot can be restored into the running cluster', async () => {
    const { runbook } = await prepareRestore(planId, restoreEtcd.form.parse({}));
    expect(runbook?.restoresTo).toBe(own.at);
  });

  test('deletes a backup from the target and the server unless a restore is running', async () => {
    const { id } = await addRun('restore-mysql', 'running');
    await expect(removeBackup(planId, own.id)).rejects.toMatchObject({ code: 'backup-in-use' });
    await database.db.run.delete({ where: { id } });
    await removeBackup(planId, own.id);
    await refreshBackups(planId);
    expect((await backupList(planId)).map((each) => each.id)).toEqual([foreign.id, truncated.id]);
    expect(await readdir(folderOf(planId))).toEqual([]);
  });

  test('selects no default backup after a reset if the backups come from two clusters', async () => {
    await addRun('reset', 'succeeded');
    expect(await chosenBackup(planId, '')).toMatchObject({ backup: undefined, why: 'choose-backup' });
  });
});
