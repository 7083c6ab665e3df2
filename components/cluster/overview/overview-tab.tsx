'use client';
import { useTranslations } from 'next-intl';
import { ClockTime } from '@/components/ui/clock-time';
import Link from '@/components/ui/link';
import { State } from '@/components/ui/state';
import { installedModel } from '@/lib/cluster/installed-model';
import type { FactsByHost } from '@/lib/plan/facts';
import { EventList, type PastEvent } from '../activity/event-list';
import { SinglePointOfFailureList } from '../backups/point-list';
import { CardHead } from '../cluster-frame';
import { isStale, useLiveCluster } from '../live-cluster';
import { clusterTabUrl } from '../tabs';
import { useHealth } from '../use-health';
import { CapabilityStrip } from './capability-strip';
import { ComponentTable } from './component-table';
import { LiveTopology } from './live-topology';
import { ProblemList, type ProblemListProps } from './problem-list';
import type { PlannedFaultTolerance } from './survival';
import { currentFaultTolerance } from './survival-now';

type Props = ProblemListProps & {
  facts: FactsByHost;
  survivals: PlannedFaultTolerance[];
  past: PastEvent[];
  /** Time of the last successful backup, or null if there is none. Omit to hide the backup status. */
  backedUpAt?: number | null;
};

/** Shows a health summary, current problems, Rainbond's components and the live topology. */
export function OverviewTab({ facts, survivals, past, backedUpAt, ...problems }: Props) {
  const { planId, installed } = problems;
  const t = useTranslations('cluster');
  const { view } = useLiveCluster();
  const { plan } = installed;
  const health = useHealth(planId, plan);
  const capabilities = view?.capabilities ?? [];
  const remaining = survivals.map((planned) =>
    currentFaultTolerance(
      installedModel(plan),
      planned,
      capabilities.find(({ id }) => id === planned.id),
      health,
    ),
  );
  const old = isStale(view);
  const withRainbond = plan.rainbond.kind !== 'none';
  const events = (
    <section className="card" aria-label={t('events.title')}>
      <CardHead>
        <h2>{t('events.title')}</h2>
        <span className="grow" />
        <Link href={clusterTabUrl(planId, 'activity')}>{t('overview.showActivity')}</Link>
      </CardHead>
      <EventList {...{ planId, past }} events={view?.events ?? []} />
    </section>
  );
  return (
    <>
      <CapabilityStrip survivals={remaining} now={capabilities} />
      <div className="columns">
        <div className="stack">
          <ProblemList {...problems} />
          {backedUpAt !== undefined && (
            <CardHead className="card">
              <State
                of={backedUpAt === null ? 'warning' : 'satisfied'}
                quiet
                label={
                  backedUpAt === null
                    ? t('overview.noBackup')
                    : t.rich('overview.lastBackup', { time: () => <ClockTime at={backedUpAt} day /> })
                }
              />
              <span className="grow" />
              <Link href={clusterTabUrl(planId, 'backups')}>{t('overview.showBackups')}</Link>
            </CardHead>
          )}
          {withRainbond ? (
            <ComponentTable rainbond={view?.rainbond ?? null} points={view?.points ?? []} old={old} />
          ) : (
            events
          )}
        </div>
        <LiveTopology {...{ planId, plan, facts }} />
      </div>
      {withRainbond && events}
      <SinglePointOfFailureList points={view?.points ?? []} old={old} />
    </>
  );
}
