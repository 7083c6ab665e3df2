'use client';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useStableValue } from '@/components/plan-editor/use-stable-value';
import { ArtifactCard } from '@/components/review/artifact-card';
import { InterruptedBackup } from '@/components/review/interrupted-backup';
import { PlanTotals } from '@/components/review/plan-totals';
import { ReviewFrame } from '@/components/review/review-frame';
import { totalsOf } from '@/components/review/totals';
import { VolumeCapacity } from '@/components/review/volume-capacity';
import { Topology } from '@/components/topology/topology';
import { useHostFailureNotes } from '@/components/topology/use-losses';
import { PageHeader } from '@/components/ui/page-header';
import { plannedCapacity } from '@/lib/modules/storage/longhorn/capacity';
import { isDownloadCheck } from '@/lib/preflight/download-checks';
import { CheckSteps } from './check-steps';
import { FindingLines } from './finding-lines';
import { InstallBar } from './install-bar';
import type { InstallData } from './page-data';
import { useAutoCheck } from './use-auto-check';

const Frame = styled(ReviewFrame)({
  '& > .columns > .facts': { width: 540, position: 'relative', '@media (max-width: 1360px)': { width: 500 } },
  '& .diagram': { flex: 1, minWidth: 0 },
});

/** The pre-install summary page, which shows checks and findings beside the topology diagram. */
export function InstallPage(data: InstallData) {
  const { planId, downloads, busyRun, rights, actions } = data;
  const t = useTranslations('install');
  // Keep the reference stable, or every refresh would recompute the diagram layout.
  const plan = useStableValue(data.plan);
  const facts = useStableValue(data.facts);
  const losses = useHostFailureNotes(plan);
  const auto = useAutoCheck(data);
  const checked = auto.stage === 'finished';
  const totals = totalsOf(plan, facts);
  return (
    <Frame>
      <div className="columns">
        <div className="facts">
          <PageHeader title={t('heading', { name: plan.name })} />
          <p style={{ margin: '2px 0 0', color: 'var(--ink2)' }}>{t('intro')}</p>
          <InterruptedBackup run={data.interruptedRun} />
          <CheckSteps {...{ data, auto }} />
          {checked && busyRun === null && <FindingLines data={data} />}
          {checked && totals.unknown.length === 0 && <PlanTotals totals={totals} />}
          {checked && <VolumeCapacity capacity={plannedCapacity(plan, facts)} />}
          {checked && downloads && !data.findings.some(({ id }) => isDownloadCheck(id)) && (
            <ArtifactCard {...{ planId, ...downloads }} mayAsk={rights.edit} search={actions.searchArtifacts} />
          )}
        </div>
        <div className="diagram">
          <Topology {...{ plan, facts, losses }} />
        </div>
      </div>
      <InstallBar {...{ data, checked }} />
    </Frame>
  );
}
