import { getPlan } from '@/lib/store/plans';
import { listBackups } from './catalog';
import { BackupFailure, isFailure } from './failure';
import { Repository } from './repository';
import type { Access } from './restic';
import {
  type BackupCheck,
  type BackupSettings,
  backupSettings,
  changeBackupSettings,
  createBackupSettings,
  isDamaged,
  recoveryKey,
} from './settings';
import { locationOf, type Target } from './target';
import { runUsingTarget } from './target-users';
import { PendingUploads } from './volumes/pending-uploads';

/** @throws BackupFailure `backup-no-target` */
export async function repositoryOf(
  planId: string,
  options: Pick<Access, 'patient' | 'signal' | 'log'>,
): Promise<{ repository: Repository; settings: BackupSettings }> {
  const [settings, { document, name }] = await Promise.all([backupSettings(planId), getPlan(planId)]);
  if (!settings?.target) throw new BackupFailure('backup-no-target', name);
  const mode = { ...options, readOnly: settings.rehearsal };
  return { settings, repository: await Repository.open(settings.target, await recoveryKey(planId), document, mode) };
}

/**
 * Saves the backup target after verifying that the recovery key opens its repository. Passing null unsets the target
 * without deleting its data.
 */
export async function setTarget(planId: string, target: Target | null): Promise<void> {
  const { document, name } = await getPlan(planId);
  await createBackupSettings(planId, name);
  const { target: before, rehearsal } = (await backupSettings(planId)) ?? {};
  if (rehearsal) throw new BackupFailure('backup-read-only', before ? locationOf(before) : name);
  if (!target) return changeBackupSettings(planId, { target, catalog: [], lastCheck: null });
  const repository = await Repository.open(target, await recoveryKey(planId), document, { patient: false });
  await repository.createIfMissing().catch((error: unknown) => {
    throw isFailure(error, 'backup-wrong-key') ? new BackupFailure('backup-not-empty', repository.location) : error;
  });
  const { backups: catalog } = await listBackups(repository);
  // The recovery key file contains the location, so it must be saved again after a move.
  const moved = !before || locationOf(before) !== repository.location;
  await changeBackupSettings(planId, {
    ...{ target, catalog, planName: name },
    ...(moved && { lastCheck: null, keySaved: false }),
  });
}

/**
 * Verifies both repositories at the plan's target, and stores the result.
 * @param subset the share of the data to read, such as `3/8`. Ignored after corruption was found, because checking a
 * different subset would hide it.
 */
export async function checkBackups(planId: string, subset?: string): Promise<BackupCheck> {
  const before = await backupSettings(planId);
  const problem = await verify(planId, isDamaged(before) ? undefined : subset).then(
    () => null,
    (error: unknown) => (isFailure(error) ? { code: error.code, values: error.values } : Promise.reject(error)),
  );
  const lastCheck = { at: Date.now(), problem };
  const now = await backupSettings(planId);
  const sameTarget = before?.target && now?.target && locationOf(before.target) === locationOf(now.target);
  // An outage must not clear known damage, nor may a check clear what a run has found meanwhile.
  const stillDamaged =
    isDamaged(now) && (problem ? problem.code !== 'backup-damaged' : now?.lastCheck?.at !== before?.lastCheck?.at);
  if (sameTarget && !stillDamaged) await changeBackupSettings(planId, { lastCheck });
  return lastCheck;
}

async function verify(planId: string, subset = '1/1'): Promise<void> {
  const { repository } = await repositoryOf(planId, { patient: true });
  const backupSince = (time: Date) => runUsingTarget(repository.location, ['back-up-platform'], time);
  for (const each of [repository, repository.volumes])
    await each.check(subset).catch(async (first: unknown) => {
      if (!isFailure(first, 'backup-damaged')) throw first;
      // A check takes no lock, so data that were pruned meanwhile look like damage.
      const again = new Date();
      await each.check(subset).catch(async (error: unknown) => {
        throw (await backupSince(again)) ? new BackupFailure('backup-locked', repository.location) : error;
      });
    });
  // Compare with the catalog, because restic can't detect that a whole snapshot is missing.
  const listed = new Date();
  const { backups, broken } = await listBackups(repository);
  // A concurrent backup updates the catalog, so don't overwrite it.
  if (await backupSince(listed)) return;
  const { catalog = [], target } = (await backupSettings(planId)) ?? {};
  if (!target || locationOf(target) !== repository.location) return;
  await changeBackupSettings(planId, { catalog: backups });
  const gone = catalog.filter(
    (each) =>
      each.planId === planId &&
      !backups.some(({ id, missing }) => id === each.id && missing.length <= each.missing.length),
  );
  const present = [...broken, ...backups.map(({ id }) => id)];
  if (gone.length > 0)
    throw new BackupFailure(
      'backup-damaged',
      repository.location,
      gone
        .map(({ id, at }) => `${new Date(at).toISOString()} is ${present.includes(id) ? 'incomplete' : 'missing'}`)
        .join(', '),
    );
}

/** Damage that a run finds raises the alert and stops retention, as after a check. A full target is pruned by the next backup. */
export async function recordFailure(
  planId: string,
  { volumes }: Repository,
  { code, values }: BackupFailure,
): Promise<void> {
  if (code === 'backup-full') await new PendingUploads(volumes.access).expire();
  if (code === 'backup-damaged')
    await changeBackupSettings(planId, { lastCheck: { at: Date.now(), problem: { code, values } } });
}
