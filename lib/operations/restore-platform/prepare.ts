import type { z } from 'zod';
import { blocking } from '@/lib/plan/findings';
import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import { createsCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import type { Plan } from '@/lib/plan/schema';
import { canRestorePlatform, type Manifest } from '@/lib/recovery/manifest';
import type { SavedObject } from '@/lib/recovery/objects';
import { backupSettings } from '@/lib/recovery/settings';
import { snapshotParts } from '@/lib/runbook/transfer';
import { dumpedDatabase, rainbondOfBackup } from '../back-up-platform/compile';
import { loadReview, type Review } from '../install/load-review';
import { prepareInstallFromReview } from '../install/prepare';
import { artifactsToDownload } from '../install/wanted-artifacts';
import { type PreparedOperation, refusal } from '../prepared';
import { resolveOnlineArtifacts } from '../upgrade-kubernetes/supplies';
import { hasFixedFolders } from '../volumes/shared-folders';
import { exceedsCapacity, storageDemands } from './capacity';
import { chosenBackup } from './chosen-backup';
import { restoredClaims } from './claims';
import { compilePlatformRestore } from './compile';
import { findOldClusterConflict } from './old-cluster';
import type { restorePlatform } from './operation';
import { clusterRuns } from './progress';
import { loadProductionAddresses } from './rehearsal/guard';
import { withIsolation } from './rehearsal/isolation';
import { savedObjects } from './saved-objects';
import { releaseOfTag, selfUpgradedRelease } from './saved-release';
import { restoreSections } from './sections';

type Form = z.output<typeof restorePlatform.form>;

export async function preparePlatformRestore(planId: string, form: Form): Promise<PreparedOperation> {
  const review = await loadReview(planId);
  const { document: plan, revision } = review.stored;
  const wanted = review.artifacts?.found === null && artifactsToDownload(plan, review.facts);
  if (!wanted || (await whyNotEmpty(planId))) return prepareRestoreFromReview(review, form);
  const supplies = await resolveOnlineArtifacts(plan, wanted);
  if (!supplies.ok) return { plan, revision, form, ...refusal(supplies.code, supplies.values) };
  return prepareRestoreFromReview(await loadReview(planId), form);
}

/** Refuses if the install would be refused, data could be overwritten, or the old cluster is still running. */
export async function prepareRestoreFromReview(review: Review, asked: Form): Promise<PreparedOperation> {
  const { id: planId, document: plan, revision } = review.stored;
  const { backup, choices, why } = await chosenBackup(planId, asked.backup, canRestorePlatform);
  const known = {
    plan,
    revision,
    form: { ...asked, backup: backup?.id ?? asked.backup },
    choices: { backup: choices },
  };
  if (!backup) return { ...known, ...refusal(why) };
  const unfit = (await whyNotEmpty(planId)) ?? whyNotFitting(plan, backup);
  if (unfit) return { ...known, ...unfit };
  const objects = await savedObjects(planId, backup);
  if ('problem' in objects) return { ...known, ...refusal('unreadable-backup', objects) };
  const conflict = whyOtherRelease(plan, backup, objects) ?? whyOldFolders(plan, objects);
  if (conflict) return { ...known, ...conflict };
  const production = await loadProductionAddresses(planId);
  const clash = await findOldClusterConflict(planId, plan, backup, production !== null);
  if (clash) return { ...known, ...clash };
  const install = prepareInstallFromReview(review);
  const count = blocking(review.findings).length;
  const blocked = count > 0 && { why: { code: 'blocked', values: { count } } };
  const catalog = (await backupSettings(planId))?.catalog ?? [];
  const source = { backup, catalog, objects, rehearsal: production !== null };
  const claims = restoredClaims(plan, source);
  const demands = storageDemands(plan, review.facts, claims);
  // A shortage is a risk rather than an error: sparse files count at full size, and host facts may predate a reset.
  const short = install.runbook && !install.refused && asked.accept !== 'yes' && demands.some(exceedsCapacity);
  return {
    ...{ ...install, ...known, ...blocked, ...(short && refusal('risks')) },
    runbook: install.runbook && withIsolation(plan, compilePlatformRestore(plan, install.runbook, source), production),
    sections: async () => restoreSections(plan, source, claims, demands, production),
  };
}

async function whyNotEmpty(planId: string) {
  const runs = await clusterRuns(planId);
  if (runs.some(({ kind, succeeded }) => succeeded || kind === 'install')) return refusal('installed');
  const begun = runs.find(({ loading }) => loading);
  return begun ? refusal('resume', { number: begun.number }) : null;
}

function whyNotFitting(plan: Plan, backup: Manifest) {
  if (!createsCluster(plan)) return refusal('not-ours');
  if (!canRestorePlatform(backup)) return refusal('incomplete');
  const dumped = snapshotParts.mysql in backup.parts;
  return dumped === (dumpedDatabase(plan) !== null) ? null : refusal(dumped ? 'needs-database' : 'needs-external');
}

function whyOtherRelease(plan: Plan, backup: Manifest, objects: SavedObject[]) {
  const upgraded = backup.rainbond && selfUpgradedRelease(objects);
  // Images of an unlisted release have no release name, only their tag.
  const images = plan.rainbond.kind !== 'none' && releaseOfTag(installVersionOf(plan.rainbond));
  const found = (upgraded && images) || rainbondOfBackup(plan);
  const needed = upgraded || backup.rainbond;
  if (found === needed || images === needed) return null;
  return refusal('other-rainbond', { found: found || '–', needed: needed || '–' });
}

/** Refuses a plan whose StorageClass reuses the old cluster's folders, because installing Rainbond would write to them. */
function whyOldFolders({ storage }: Plan, objects: SavedObject[]) {
  if (storage.kind !== 'storage-class') return null;
  const saved = objects.find(({ kind, metadata }) => kind === 'StorageClass' && metadata.name === storage.name);
  return hasFixedFolders(saved) ? refusal('old-folders', { storageClass: storage.name }) : null;
}
