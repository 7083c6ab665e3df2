'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import TextField from '@mui/material/TextField';
import Form from 'next/form';
import { useTranslations } from 'next-intl';
import { CardHead, PlainTable } from '@/components/cluster/cluster-frame';
import { clusterTabUrl } from '@/components/cluster/tabs';
import { Choice } from '@/components/settings/audit-filters';
import { ClockTime } from '@/components/ui/clock-time';
import { EmptyState } from '@/components/ui/empty-state';
import { Field } from '@/components/ui/field';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { State } from '@/components/ui/state';
import { useRefresh } from '@/components/ui/use-refresh';
import { componentStates, outcomes } from '@/lib/cluster/applications/component';
import type { Applications } from '@/lib/operations/volumes/application-backups';
import { ApplicationRows } from './application-rows';
import { type ListPage, pageSize } from './list-page';
import { outcomeGlyphs } from './verdict';

const Fields = styled(Form)({
  display: 'grid',
  gridTemplateColumns: 'minmax(160px, 320px) repeat(3, minmax(120px, 200px)) max-content max-content',
  alignItems: 'end',
  gap: 12,
});

const widths = { component: '22%', state: '15%', loss: undefined, backup: '19%' };

type Props = Omit<Applications, 'components'> &
  ListPage & {
    planId: string;
    total: number;
    hosts: string[];
    mayRestore: boolean;
  };

export function ApplicationsTab(props: Props) {
  const { planId, live, at, namesMissing, backupsDamaged, total, counts, applications, rows, mayRestore } = props;
  const t = useTranslations('applications');
  useRefresh(5_000);
  if (at === null)
    return (
      <Notice tone="warn" title={t('away.title')}>
        {t('away.unread')}
      </Notice>
    );
  return (
    <>
      {!live && (
        <Notice tone="warn" title={t('away.title')}>
          {t.rich('away.stale', { time: () => <ClockTime at={at} day /> })}
        </Notice>
      )}
      {live && namesMissing && total > 0 && <Notice title={t('names.title')}>{t('names.text')}</Notice>}
      {backupsDamaged && <Notice tone="warn" title={t('backup.damaged')} />}
      {total > 0 && <Filters {...props} />}
      {total > 0 && <p style={{ margin: 0, fontSize: 12, color: 'var(--ink3)' }}>{t('dependencies')}</p>}
      <section className={live ? 'card' : 'card old'} aria-label={t('title')}>
        <CardHead style={{ columnGap: 16, flexWrap: 'wrap' }}>
          <h2>{t('title')}</h2>
          <span className="fact grow">{t('total', { total: props.applicationCount })}</span>
          {counts
            .filter(({ count }) => count > 0)
            .map(({ outcome, count }) => (
              <State
                key={outcome}
                of={outcomeGlyphs[outcome]}
                label={t('count', { outcome: t(`outcomes.${outcome}`), count })}
              />
            ))}
        </CardHead>
        {rows.length === 0 ? (
          <EmptyState title={t(total > 0 ? 'noMatch' : 'none.title')}>{total === 0 && t('none.text')}</EmptyState>
        ) : (
          <PlainTable data-roomy style={{ tableLayout: 'fixed' }}>
            <thead>
              <tr>
                {Object.entries(widths).map(([column, width]) => (
                  <th key={column} scope="col" style={{ width }}>
                    {t(`column.${column}`)}
                  </th>
                ))}
              </tr>
            </thead>
            {applications.map((application) => (
              <ApplicationRows
                key={application.id}
                {...{ planId, application, mayRestore }}
                rows={rows.filter(({ applicationId }) => applicationId === application.id)}
              />
            ))}
          </PlainTable>
        )}
      </section>
      {rows.length > 0 && <Pages {...props} />}
    </>
  );
}

function Filters({ planId, filter, hosts }: Props) {
  const t = useTranslations('applications');
  const common = useTranslations('runs.filters');
  const address = clusterTabUrl(planId, 'applications');
  const choices = [
    ['state', t('column.state'), componentStates.map((each) => [each, t(`states.${each}`)])],
    ['outcome', t('column.loss'), outcomes.map((each) => [each, t(`outcomes.${each}`)])],
    ['host', t('filter.host'), hosts.map((each) => [each, each])],
  ] as const;
  return (
    <Fields key={JSON.stringify(filter)} action={address} role="search" aria-label={t('filter.label')}>
      <Field label={t('filter.search')}>
        {({ id }) => <TextField id={id} type="search" name="search" defaultValue={filter.search} />}
      </Field>
      {choices.map(([name, label, options]) => (
        <Choice key={name} {...{ name, label }} value={filter[name]} all={common('all')}>
          {options.map(([value, text]) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
        </Choice>
      ))}
      <Button type="submit">{common('apply')}</Button>
      {Object.values(filter).some(Boolean) && (
        <Button variant="text" component={Link} href={address}>
          {common('clear')}
        </Button>
      )}
    </Fields>
  );
}

function Pages({ planId, filter, page, matching, rows }: Props) {
  const t = useTranslations('applications.pages');
  const before = (page - 1) * pageSize;
  const link = (label: string, to: number) => (
    <Button
      component={Link}
      href={`${clusterTabUrl(planId, 'applications')}?${new URLSearchParams({ ...filter, page: `${to}` })}`}
    >
      {label}
    </Button>
  );
  return (
    <nav aria-label={t('label')} style={{ display: 'flex', alignItems: 'center', gap: 8 }}>
      <span role="status" style={{ flex: 1, fontSize: 12, color: 'var(--ink3)' }}>
        {t('range', { from: before + 1, to: before + rows.length, of: matching })}
      </span>
      {page > 1 && link(t('previous'), page - 1)}
      {before + rows.length < matching && link(t('next'), page + 1)}
    </nav>
  );
}
