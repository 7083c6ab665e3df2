import { migratePlan } from '@/lib/plan/document/migrate-plan';
import { deleteBackups, type Listing, listBackups, tagsOf, writeManifest } from '@/lib/recovery/catalog';
import { BackupFailure, isFailure } from '@/lib/recovery/failure';
import { planPart, type SavedPart, savedPartSchema, withMissingParts } from '@/lib/recovery/manifest';
import { exportPlanFile } from '@/lib/recovery/plan-file';
import { recordFailure } from '@/lib/recovery/plan-repository';
import type { Repository } from '@/lib/recovery/repository';
import { reservePruneSpace } from '@/lib/recovery/reserve';
import { expiredBackups } from '@/lib/recovery/retention';
import { type BackupSettings, backupSettings, changeBackupSettings, isDamaged } from '@/lib/recovery/settings';
import { verifySuccessors } from '@/lib/recovery/verify-successors';
import { PendingUploads } from '@/lib/recovery/volumes/pending-uploads';
import { clusterCaOutput, snapshotParts, type Transfer } from '@/lib/runbook/transfer';
import type { StepContext } from '@/lib/runs/steps/step-context';
import { fenced } from '@/lib/runs/worker/fence';
import { inspectSnapshots, openSnapshot } from '@/lib/store/snapshots';
import { slipwayVersion } from '@/lib/version';
import { failedParts } from './missing-parts';

const keyOf = (part: string) => `output:part:${part}`;

/** Saves one part of the run's backup, and records its snapshot with the run: the manifest names only parts that arrived whole. */
export async function savePart(
  context: StepContext,
  repository: Repository,
  part: string,
  produce: Parameters<Repository['save']>[2],
): Promise<void> {
  const { planId, held } = context.drive;
  await recordPart(context, part, await repository.save(part, tagsOf({ planId, id: held.runId }), produce));
}

export async function recordPart({ drive }: StepContext, part: string, saved: SavedPart): Promise<void> {
  const { runId } = drive.held;
  await fenced(drive.held, (client) =>
    client.query(
      `INSERT INTO run_value (run_id, key, sealed, secret, certificate_end) VALUES ($1, $2, $3, false, 0)
       ON CONFLICT (run_id, key) DO UPDATE SET sealed = excluded.sealed`,
      [runId, keyOf(part), drive.engine.seal(JSON.stringify(saved))],
    ),
  );
}

function refuseOtherTarget({ location }: Repository, reviewed: string): void {
  if (location !== reviewed) throw new BackupFailure('backup-target-changed', reviewed, location);
}

async function startOfRun({ drive: { held } }: StepContext): Promise<number> {
  const { rows } = await held.pool.query<{ at: number }>(
    'SELECT floor(extract(epoch FROM created_at) * 1000)::float8 AS at FROM run WHERE id = $1',
    [held.runId],
  );
  return rows[0]?.at ?? 0;
}

const caOf = ({ drive }: StepContext) => Buffer.from(drive.values.outputs[clusterCaOutput] ?? '', 'base64').toString();

/** Deletes the cluster's expired backups and what failed runs left. A failure here doesn't fail the backup. */
async function applyRetention(
  context: StepContext,
  repository: Repository,
  listing: Listing,
  keep: number,
): Promise<void> {
  const { planId, held } = context.drive;
  if (isDamaged(await backupSettings(planId)))
    return context.say('the last check found damage, so no older backup is deleted');
  const current = { id: held.runId, planId, api: { ca: caOf(context) } };
  const expired = expiredBackups(listing.backups, current, keep);
  const ids = expired.map(({ id }) => id);
  try {
    if (expired.length > 0) {
      await context.say('verifying the backups that replace the expired ones');
      await verifySuccessors(repository, listing, expired);
    }
    await deleteBackups(repository, listing, { ids, leftoversOf: planId }, async (catalog) => {
      await changeBackupSettings(planId, { catalog });
      await context.say(`pruning unused data; expired backups: ${ids.length}`);
    });
    await reservePruneSpace(repository);
  } catch (error) {
    if (!isFailure(error)) throw error;
    await recordFailure(planId, repository, error);
    await context.say(`warning: retention did not finish: ${error.message}`);
  }
}

export async function beginBackup(
  context: StepContext,
  repository: Repository,
  { location, plan, snapshots: wanted, keep = Number.POSITIVE_INFINITY }: Extract<Transfer, { kind: 'begin' }>,
): Promise<void> {
  const { planId } = context.drive;
  refuseOtherTarget(repository, location);
  await repository.unlock();
  const settings = await backupSettings(planId);
  await applyRetention(context, repository, await listBackups(repository, settings?.catalog), keep);
  // After a failed dump, the newest local snapshot is an old one.
  const failed = await failedParts(context.drive);
  const kinds = wanted.filter((of) => !failed.parts.has(snapshotParts[of]));
  const file = Buffer.from(JSON.stringify(await exportPlanFile(planId, migratePlan(plan))));
  await savePart(context, repository, planPart, (write) => write(file));
  const { snapshots } = await inspectSnapshots(planId);
  for (const of of kinds) {
    const part = snapshotParts[of];
    const newest = snapshots.find((snapshot) => snapshot.of === of);
    await savePart(context, repository, part, async (write) => {
      const content = newest && (await openSnapshot(planId, newest.id));
      if (!content) throw new BackupFailure('backup-incomplete', location, part);
      for await (const chunk of content) await write(chunk);
    });
  }
  await context.say(`saved ${[planPart, ...kinds.map((of) => snapshotParts[of])].join(', ')} to ${location}`);
}

export async function commitBackup(
  context: StepContext,
  repository: Repository,
  settings: BackupSettings,
  { location, keep, parts: names, api, kind: _, ...described }: Extract<Transfer, { kind: 'commit' }>,
): Promise<void> {
  const { planId, held, engine } = context.drive;
  refuseOtherTarget(repository, location);
  const { rows } = await held.pool.query<{ key: string; sealed: string }>(
    'SELECT key, sealed FROM run_value WHERE run_id = $1',
    [held.runId],
  );
  const failed = await failedParts(context.drive);
  const missing = [...failed.claims];
  const parts = names.flatMap((name) => {
    const row = rows.find(({ key }) => key === keyOf(name));
    if (row) return [[name, savedPartSchema.parse(JSON.parse(engine.unseal(row.sealed)))] as const];
    const why = failed.parts.get(name);
    if (!why) throw new BackupFailure('backup-incomplete', location, name);
    missing.push(why);
    return [];
  });
  const manifest = withMissingParts(
    {
      ...{ format: 2, id: held.runId, planId, at: await startOfRun(context), ...described, missing: [] },
      slipway: slipwayVersion(),
      parts: Object.fromEntries(parts),
      api: { ...api, ca: caOf(context) },
    },
    missing,
  );
  await writeManifest(repository, manifest);
  // Verify that the manifest can be read back.
  const listing = await listBackups(
    repository,
    settings.catalog.filter(({ id }) => id !== manifest.id),
  );
  if (!listing.backups.some(({ id }) => id === manifest.id))
    throw new BackupFailure('backup-damaged', location, 'manifest.json');
  await new PendingUploads(repository.volumes.access).keepOnly(names.filter((name) => !manifest.parts[name]));
  await changeBackupSettings(planId, { catalog: listing.backups, planName: manifest.planName });
  await context.say(
    `the backup is ${missing.length > 0 ? 'partial' : 'complete'}: ${parts.length} parts in ${location}`,
  );
  for (const { what, name, why, detail } of missing)
    await context.say(`warning: missing ${what}${name && ` ${name}`} (${why}): ${detail}`);
  await applyRetention(context, repository, listing, keep);
}
