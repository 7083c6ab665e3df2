'use client';
import { useTranslations } from 'next-intl';
import { clock, HourSelect } from '@/components/settings/hour-select';
import { CardHead, SettingsCard } from '@/components/settings/settings-table';
import { useServerAction } from '@/components/settings/use-server-action';
import { CheckField } from '@/components/ui/check-field';
import { ClockTime } from '@/components/ui/clock-time';
import { ErrorNotice } from '@/components/ui/error-notice';
import Link from '@/components/ui/link';
import { renewalDueAt, renewalLeadDays } from '@/lib/operations/renew-certificates/due';
import type { ScheduledOperation, Schedules } from '@/lib/operations/schedules/names';
import type { ClusterActions, ClusterRights } from '../cluster-actions';
import { useLiveCluster } from '../live-cluster';

type SchedulesCardProps = {
  planId: string;
  schedules: Schedules;
  /** The operations to show on this tab. */
  operations: ScheduledOperation[];
  rights: ClusterRights;
  actions: Pick<ClusterActions, 'scheduleOperation'>;
};

const usualHour = 3;

/** Lists scheduled operations with their last result. */
export function SchedulesCard({ planId, schedules, operations, rights, actions }: SchedulesCardProps) {
  const t = useTranslations('cluster.schedules');
  const { act, busy, failure } = useServerAction();
  const { view, now } = useLiveCluster();
  const dueAt = renewalDueAt(view?.certificates ?? []);
  const save = (operation: ScheduledOperation, hour: number | null) => {
    const { timeZone: zone } = Intl.DateTimeFormat().resolvedOptions();
    act(() => actions.scheduleOperation({ planId, operation, schedule: hour === null ? null : { hour, zone } }));
  };
  return (
    <SettingsCard aria-label={t('title')}>
      <CardHead title={t('title')} text={t('text')} />
      {failure && <ErrorNotice title={failure} />}
      {operations.map((operation) => {
        const { schedule, last } = schedules[operation];
        const label = t(`${operation}.label`);
        const when = {
          at: schedule ? `${clock(schedule.hour)} ${schedule.zone}` : '',
          days: renewalLeadDays,
          due: operation !== 'renew-certificates' || dueAt === null ? 'unknown' : dueAt > now ? 'later' : 'now',
          time: () => <ClockTime at={dueAt ?? 0} day />,
        };
        return (
          <div
            key={operation}
            data-schedule={operation}
            style={{ display: 'flex', gap: 16, alignItems: 'flex-start', padding: '0 12px 12px 6px' }}
          >
            <div style={{ flex: 1, minWidth: 0 }}>
              <CheckField
                label={label}
                hint={
                  <>
                    {schedule ? t.rich(`${operation}.on`, when) : t(`${operation}.off`)}
                    {last && (
                      <>
                        {' '}
                        {t.rich('last', {
                          state: last.state,
                          number: last.number,
                          time: () => <ClockTime at={last.at} day />,
                          run: (text) => (
                            <Link href={`/plans/${planId}/runs/${last.number}`} style={{ textDecoration: 'underline' }}>
                              {text}
                            </Link>
                          ),
                        })}
                      </>
                    )}
                  </>
                }
                checked={schedule !== null}
                disabled={!rights.start || busy}
                onChange={(on) => save(operation, on ? usualHour : null)}
              />
            </div>
            {schedule && rights.start && (
              <HourSelect
                label={`${label}, ${t('hour')}`}
                value={schedule.hour}
                disabled={busy}
                onChange={(hour) => save(operation, hour)}
              />
            )}
          </div>
        );
      })}
    </SettingsCard>
  );
}
