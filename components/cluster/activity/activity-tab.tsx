'use client';
import { useTranslations } from 'next-intl';
import { formatShortDuration } from '@/components/run/duration';
import { useRunLabels } from '@/components/run/run-words';
import type { RunListQuery } from '@/components/runs/list-place';
import { Pager, RunFilters } from '@/components/runs/run-filters';
import { runGlyphs } from '@/components/runs/runs-page';
import { ClockTime } from '@/components/ui/clock-time';
import { EmptyState } from '@/components/ui/empty-state';
import Link from '@/components/ui/link';
import { Mono } from '@/components/ui/mono';
import { State } from '@/components/ui/state';
import { Tag } from '@/components/ui/tag';
import { describeProblem } from '@/lib/cluster/health/describe';
import type { RunSummary } from '@/lib/runs/run-view';
import type { TimelineEntry } from '@/lib/watch/timeline';
import { PlainTable } from '../cluster-frame';

export type ActivityEntry = { run: RunSummary } | { change: TimelineEntry };

type Props = { place: RunListQuery; entries: ActivityEntry[]; older: string | null; retentionDays: number };

/** Lists the cluster's runs and health changes together. */
export function ActivityTab({ place, entries, older, retentionDays }: Props) {
  const t = useTranslations('cluster.activity');
  return (
    <>
      <RunFilters place={place}>
        <option value="health">{t('health')}</option>
      </RunFilters>
      <section className="card" aria-label={t('title')}>
        {entries.length === 0 ? (
          <EmptyState title={t(place.kind || place.state || place.before ? 'noMatch' : 'none')} />
        ) : (
          <PlainTable data-roomy>
            <thead>
              <tr>
                {(['time', 'what', 'result', 'duration', 'by'] as const).map((column) => (
                  <th key={column} scope="col" style={{ width: column === 'what' ? undefined : 160 }}>
                    {t(`column.${column}`)}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {entries.map((entry) =>
                'run' in entry ? <Run key={entry.run.id} {...entry} /> : <Change key={entry.change.id} {...entry} />,
              )}
            </tbody>
          </PlainTable>
        )}
      </section>
      <div style={{ display: 'flex', alignItems: 'center', gap: 12 }}>
        <span style={{ flex: 1, fontSize: 12, color: 'var(--ink3)' }}>{t('retention', { days: retentionDays })}</span>
        <Pager {...{ place, older }} />
      </div>
    </>
  );
}

const Time = ({ at }: { at: number }) => (
  <td style={{ whiteSpace: 'nowrap' }}>
    <Mono>
      <ClockTime at={at} day />
    </Mono>
  </td>
);

function Run({ run }: { run: RunSummary }) {
  const t = useTranslations();
  const { operation } = useRunLabels();
  const { planId, number, kind, state, createdAt, startedAt, finishedAt, createdBy } = run;
  return (
    <tr>
      <Time at={createdAt} />
      <th scope="row">
        <Link href={`/plans/${planId}/runs/${number}`}>{t('runs.name', { number, operation: operation(kind) })}</Link>
      </th>
      <td>
        {run.partial && state === 'succeeded' ? (
          <State of="warning" label={t('run.state.partial')} />
        ) : (
          <State of={runGlyphs[state]} label={t(`run.state.${state}`)} />
        )}
      </td>
      <td>{startedAt !== null && finishedAt !== null && <Mono>{formatShortDuration(finishedAt - startedAt)}</Mono>}</td>
      <td style={{ overflowWrap: 'anywhere' }}>{createdBy}</td>
    </tr>
  );
}

function Change({ change: { at, change, problem, planned } }: { change: TimelineEntry }) {
  const t = useTranslations();
  const { title, cause } = describeProblem(t, problem);
  const began = problem.severity === 'critical' ? 'failed' : 'warning';
  return (
    <tr>
      <Time at={at} />
      <th scope="row" style={{ whiteSpace: 'normal' }}>
        {title} {planned && <Tag>{t('cluster.activity.planned')}</Tag>}
        {change === 'began' && <div style={{ color: 'var(--ink3)' }}>{cause}</div>}
      </th>
      <td>
        <State of={change === 'began' ? began : 'satisfied'} label={t(`cluster.activity.${change}`)} />
      </td>
      <td />
      <td />
    </tr>
  );
}
