import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import type { Manifest, SavedPart } from '@/lib/recovery/manifest';
import { checkBackups, repositoryOf, setTarget } from '@/lib/recovery/plan-repository';
import type { Repository } from '@/lib/recovery/repository';
import { recoveryKey } from '@/lib/recovery/settings';
import { speedUpKeys } from '@/lib/recovery/testing/fast-keys';
import { folderTransfers } from '@/lib/recovery/testing/folders';
import { localHost } from '@/lib/recovery/testing/local-host';
import { provideRestic } from '@/lib/recovery/testing/restic';
import { planFileOf, saveSmallBackup } from '@/lib/recovery/testing/small-backup';
import { stopQueue } from '@/lib/runs/worker/queue';
import { createPlan, getPlan, savePlan } from '@/lib/store/plans';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { backupOverview } from '../../back-up-platform/overview';
import { scheduleBackupsForNewCluster } from '../../back-up-platform/schedule';
import { prepare } from '../../prepare';
import { operationNames } from '../../registry';
import { openCopyDestination } from '../../snapshots/copies/open-place';
import { refreshBackups } from '../../snapshots/refresh';
import { removeBackup } from '../../snapshots/remove-backup';
import { chosenBackup } from '../chosen-backup';
import { originsAt, planFromBackup } from '../plan-from-backup';
import { rehearsalRefusal } from './guard';

const user = { id: 'test' };
const at = (plan: Plan, network: number): Plan => ({
  ...plan,
  hosts: plan.hosts.map((host, index) => ({ ...host, address: `127.0.${network}.${index + 1}` })),
});
const plan = at(samplePlan(), 1);
const home = mkdtempSync(`${tmpdir()}/rehearsal-`);
const target = { kind: 'folder' as const, path: `${home}/target` };
const hostOf = ({ access }: Repository) => folderTransfers(access, localHost(home), home);
/** Change times also reveal a lock that was created and removed again. */
const targetState = () =>
  execFileSync('sh', ['-c', "find . -printf '%p %C@\\n' -type f -exec sha256sum {} + | sort"], {
    cwd: target.path,
    encoding: 'utf8',
  });

let database: TestDatabase;
let productionId: string;
let planId: string;
let backup: Manifest;
let volume: SavedPart;
let before: string;

async function moveHosts(id: string, network: number) {
  const { document, revision } = await getPlan(id);
  await savePlan({ planId: id, baseRevision: revision, document: at(document, network), userId: user.id });
}

beforeAll(async () => {
  [database] = await Promise.all([testDatabase(), provideRestic()]);
  ({ planId: productionId } = await createPlan({ document: plan, userId: user.id }));
  await setTarget(productionId, target);
  const { repository } = await repositoryOf(productionId, { patient: true });
  volume = await hostOf(repository).save('mkdir a; echo orders > a/file; save_folder data a idle');
  speedUpKeys(repository.location, repository.access.key);
  backup = await saveSmallBackup(
    repository,
    { planId: productionId, parts: { volume_shop_db: volume } },
    planFileOf(plan),
  );
  await saveSmallBackup(
    repository,
    { planId: randomUUID(), planName: 'copy' },
    planFileOf({ ...at(plan, 2), name: 'copy' }),
  );
  before = targetState();
}, 600_000);
afterAll(() => stopQueue().then(database.close));

describe('restore rehearsal', { timeout: 600_000 }, () => {
  test('creates a rehearsal plan from the selected cluster, without schedules or backup warnings', async () => {
    const access = { target, key: await recoveryKey(productionId), source: '/none' };
    const origins = await originsAt(access);
    expect(origins.map(({ name }) => name.split(' ')[0])).toEqual(['copy', 'prod']);
    ({ planId } = await planFromBackup({ ...access, origin: origins[1]?.id, rehearsal: true }, user));
    expect((await getPlan(planId)).name).toBe(`${plan.name}-rehearsal`);
    await scheduleBackupsForNewCluster(planId, plan, user);
    expect(await backupOverview(planId)).toMatchObject({ schedule: null, checks: null, warning: null });
    expect(await chosenBackup(planId, '')).toMatchObject({ backup: undefined, why: 'choose-backup' });
  });

  test('a rehearsal refuses operations on production hosts listed in a backup or the current plan', async () => {
    await moveHosts(productionId, 3);
    for (const network of [1, 2, 3]) {
      await moveHosts(planId, network);
      expect((await rehearsalRefusal(planId))?.values).toEqual({
        path: 'hosts.0.address',
        address: `127.0.${network}.1`,
      });
    }
    for (const name of operationNames)
      expect(await prepare(name, planId, {})).toMatchObject({
        runbook: null,
        refused: { code: expect.stringMatching(/^rehearsal-/) },
      });
    await moveHosts(planId, 4);
    expect([await rehearsalRefusal(planId), await rehearsalRefusal(productionId)]).toEqual([null, null]);
    expect((await prepare('back-up-platform', planId, {})).refused?.code).toBe('rehearsal-backup');
  });

  test('a rehearsal can restore a volume but cannot write to the backup target', async () => {
    const { repository } = await repositoryOf(planId, { patient: true });
    await refreshBackups(planId);
    expect(
      await hostOf(repository).load('mkdir b; check_saved_folder; load_folder b; cat b/file >&2', volume),
    ).toContain('orders');
    await checkBackups(planId);
    const writes = [
      () => repository.saveJson('a.json', ['a'], {}),
      () => hostOf(repository).save('save_folder data b idle'),
      () => removeBackup(planId, backup.id),
      () => setTarget(planId, target),
      () => openCopyDestination(planId, target),
      ...[repository, repository.volumes].flatMap((each) => [
        () => each.unlock(),
        () => each.prune(),
        async () => each.forget(await each.snapshots()),
      ]),
    ];
    for (const write of writes)
      await expect(write(), String(write)).rejects.toMatchObject({ code: 'backup-read-only' });
    expect(targetState()).toBe(before);
  });
});
