import Button from '@mui/material/Button';
import { getTranslations } from 'next-intl/server';
import { planEditorUrl } from '@/components/plan-editor/editor-address';
import { ArtifactCard } from '@/components/review/artifact-card';
import { ChartSourceSummary } from '@/components/review/chart-line';
import { FindingList } from '@/components/review/finding-list';
import { lossTable } from '@/components/review/loss-table';
import { PlanTotals } from '@/components/review/plan-totals';
import { HostFailureImpactTable } from '@/components/review/survival-table';
import { totalsOf } from '@/components/review/totals';
import { VolumeCapacity } from '@/components/review/volume-capacity';
import { Icon } from '@/components/ui/icons';
import { emptySimulationParameters } from '@/components/what-if/failing-address';
import { requireUser } from '@/lib/auth/current-user';
import { allowed } from '@/lib/auth/permissions';
import { loadInstalledState } from '@/lib/cluster/installed';
import { plannedCapacity } from '@/lib/modules/storage/longhorn/capacity';
import { maintenanceRefusal } from '@/lib/operations/enter-maintenance/guard';
import { loadReview } from '@/lib/operations/install/load-review';
import { prepareInstallFromReview } from '@/lib/operations/install/prepare';
import { computeArtifactTotals } from '@/lib/operations/install/wanted-artifacts';
import { prepareRestoreFromReview } from '@/lib/operations/restore-platform/prepare';
import { awaitsRestore, offersRestore } from '@/lib/operations/restore-platform/progress';
import { OperationReview, rethrowAsNotFound, titleOf } from '../operations/operation-review';
import { acceptFindings, withdrawFindings } from './accept-actions';
import { searchArtifacts } from './artifact-actions';
import { RestoreOffer } from './restore-offer';

export const generateMetadata = () => titleOf('install');

/** The install review page, with all of the plan's findings. */
export default async function Page({ params }: { params: Promise<{ planId: string }> }) {
  const user = await requireUser('plan:read');
  const { planId } = await params;
  const review = await loadReview(planId).catch(rethrowAsNotFound);
  const { stored, facts, findings, artifacts } = review;
  const plan = stored.document;
  const mayWrite = allowed(user, 'plan:write');
  const t = await getTranslations('review.tree');
  const tools = (
    <Button href={`/api/plans/${planId}/export`} download sx={{ height: 28, fontSize: 12 }}>
      <Icon name="download" size={14} />
      {t('export')}
    </Button>
  );
  // A plan created from a backup is restored instead of installed.
  const restoring = allowed(user, 'run:start') && (await awaitsRestore(planId));
  const why = await maintenanceRefusal(await loadInstalledState(planId), 'install');
  const prepared = restoring
    ? await prepareRestoreFromReview(review, { backup: '', accept: 'no' })
    : { ...prepareInstallFromReview(review), ...(why && { refused: why, why }) };
  const offered = !restoring && allowed(user, 'run:start') && (await offersRestore(planId));
  return (
    <OperationReview {...{ planId, user, tools, prepared }} name={restoring ? 'restore-platform' : 'install'}>
      {offered && <RestoreOffer planId={planId} />}
      <PlanTotals totals={totalsOf(plan, facts)} />
      {review.before?.storage.kind !== plan.storage.kind && <VolumeCapacity capacity={plannedCapacity(plan, facts)} />}
      <ChartSourceSummary plan={plan} />
      {artifacts && (
        <ArtifactCard
          planId={planId}
          totals={artifacts.found && (await computeArtifactTotals(artifacts.found))}
          mayAsk={mayWrite}
          search={searchArtifacts}
        />
      )}
      <HostFailureImpactTable
        rows={lossTable(plan, facts)}
        whatIf={planEditorUrl(planId, 'hosts', emptySimulationParameters)}
      />
      <FindingList
        {...{ planId, plan, findings }}
        canAccept={mayWrite}
        actions={{ acceptFindings, withdrawFindings }}
      />
    </OperationReview>
  );
}
