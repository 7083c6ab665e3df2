'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { ClockTime } from '@/components/ui/clock-time';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { addressOf } from '@/lib/operations/operation';
import { operations } from '@/lib/operations/registry';
import { snapshotOperations } from '@/lib/operations/snapshots/operations-of';
import type { Snapshots } from '@/lib/operations/snapshots/snapshots-of';

/** Warns that the last snapshot failed or is older than the schedule allows. */
export function SnapshotNotice({ planId, of, trouble }: { planId: string } & Pick<Snapshots, 'of' | 'trouble'>) {
  const t = useTranslations('cluster.snapshots');
  const own = useTranslations(`cluster.snapshots.${of}`);
  // Other kinds of snapshot problem have dedicated notices.
  if (trouble?.kind !== 'failed' && trouble?.kind !== 'old') return null;
  const failed = trouble.kind === 'failed';
  return (
    <Notice
      tone="warn"
      title={own(failed ? 'failed' : 'old')}
      acts={
        <Button
          component={Link}
          href={
            failed
              ? `/plans/${planId}/runs/${trouble.number}`
              : addressOf(operations[snapshotOperations[of].takes], planId)
          }
        >
          {failed ? t('showRun', { number: trouble.number }) : own('backUp')}
        </Button>
      }
    >
      {failed && t('failedText')}
      {trouble.kind === 'old' &&
        (trouble.at === null
          ? t('oldNone')
          : t.rich('oldText', { time: () => <ClockTime at={trouble.at ?? 0} day /> }))}
    </Notice>
  );
}
