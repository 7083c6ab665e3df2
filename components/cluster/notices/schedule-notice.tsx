'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { ClockTime } from '@/components/ui/clock-time';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useErrorText } from '@/components/ui/use-error-text';
import { type ScheduledOperation, type Schedules, scheduledRunFailed } from '@/lib/operations/schedules/names';

type ScheduleNoticeProps = { planId: string; operation: ScheduledOperation; schedules: Schedules };

/** Warns that a scheduled operation failed or could not start. */
export function ScheduleNotice({ planId, operation, schedules }: ScheduleNoticeProps) {
  const t = useTranslations('cluster.schedules');
  const errorText = useErrorText();
  const { last, trouble } = schedules[operation];
  if (!scheduledRunFailed(schedules[operation])) return null;
  return (
    <Notice
      tone="warn"
      title={t(`${operation}.failed`)}
      acts={
        !trouble &&
        last && (
          <Button component={Link} href={`/plans/${planId}/runs/${last.number}`}>
            {t('showRun', { number: last.number })}
          </Button>
        )
      }
    >
      {trouble ? (
        <>
          <ClockTime at={trouble.at} day />: {errorText(trouble.problem)}
        </>
      ) : (
        t('why')
      )}{' '}
      {t(`${operation}.again`)}
    </Notice>
  );
}
