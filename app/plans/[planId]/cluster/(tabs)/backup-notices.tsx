import { getTranslations } from 'next-intl/server';
import { DamagedSnapshots } from '@/components/cluster/backups/damaged-snapshots';
import { SnapshotNotice } from '@/components/cluster/notices/snapshot-notice';
import { PausedSchedules } from '@/components/plans/paused-schedules';
import { BackupNotice } from '@/components/recovery/backup-notice';
import { Notice } from '@/components/ui/notice';
import type { BackupOverview } from '@/lib/operations/back-up-platform/overview';
import { plansWithPausedSchedules } from '@/lib/operations/schedules/schedules';
import type { Snapshots } from '@/lib/operations/snapshots/snapshots-of';
import { isPassive } from '@/lib/store/passive';
import { resumeSchedules } from '../../../schedule-actions';
import { removeSnapshot } from '../../snapshots/actions';
import { VolumeMethods } from './volume-methods';

type Props = {
  planId: string;
  snapshots: Snapshots[];
  overview: BackupOverview | null;
  mayStart: boolean;
  elsewhere?: boolean;
};

/** Shows backup problems on the Overview and Backups tabs. */
export async function BackupNotices({ planId, snapshots, overview, mayStart, elsewhere }: Props) {
  const t = await getTranslations('recovery.rehearsal');
  return (
    <>
      {overview?.rehearsal && (
        <Notice tone="warn" title={t('title')}>
          {t('text', { location: overview.location })}
        </Notice>
      )}
      <PausedSchedules
        planId={planId}
        plans={(await isPassive()) ? [] : await plansWithPausedSchedules(planId)}
        resume={mayStart ? resumeSchedules : null}
      />
      {overview && (
        <BackupNotice
          {...{ planId, elsewhere }}
          warning={overview.warning}
          lastCheck={overview.lastCheck}
          trouble={overview.trouble}
        />
      )}
      {overview?.target && <VolumeMethods show="warnings" {...{ planId, mayStart }} />}
      <DamagedSnapshots
        planId={planId}
        ids={[...new Set(snapshots.flatMap(({ damaged }) => damaged))]}
        remove={mayStart ? removeSnapshot : null}
      />
      {snapshots.map(({ of, trouble }) => (
        <SnapshotNotice key={of} {...{ planId, of, trouble }} />
      ))}
    </>
  );
}
