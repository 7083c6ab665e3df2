'use client';
import { useTranslations } from 'next-intl';
import type { ReactNode } from 'react';
import { BackupCard, type BackupCardProps } from '@/components/recovery/backup-card';
import { BackupList, type BackupListProps } from '@/components/recovery/backup-list';
import { PlatformSchedule } from '@/components/recovery/platform-schedule';
import { BackupScheduleCard } from '@/components/settings/backup-schedule-card';
import type { OperationName } from '@/lib/operations/registry';
import type { Schedules } from '@/lib/operations/schedules/names';
import { snapshotOperations } from '@/lib/operations/snapshots/operations-of';
import type { Snapshots } from '@/lib/operations/snapshots/snapshots-of';
import type { ClusterActions } from '../cluster-actions';
import { DangerZone, OperationButton } from '../maintenance/operation-list';
import { SchedulesCard } from '../maintenance/schedules-card';
import { ScheduleNotice } from '../notices/schedule-notice';

type Props = {
  list: BackupListProps;
  offered: OperationName[];
  /** Snapshot kinds that are scheduled separately from the platform backup. */
  scheduledApart: Pick<Snapshots, 'of' | 'schedule'>[];
  /** Operation schedules, or null if Slipway doesn't manage etcd. */
  schedules: Schedules | null;
  notices?: ReactNode;
  /** Platform backup settings, or null if Slipway doesn't back up the whole platform. */
  platform: BackupCardProps | null;
  /** Additional backup settings. */
  children?: ReactNode;
  actions: Pick<ClusterActions, 'scheduleSnapshots' | 'scheduleOperation'>;
};

export function BackupsTab({ list, offered, scheduledApart, schedules, notices, platform, children, actions }: Props) {
  const { planId, rights } = list;
  const t = useTranslations('cluster.snapshots');
  const takers = Object.values(snapshotOperations).map(({ takes }) => takes);
  return (
    <>
      {notices}
      {schedules && <ScheduleNotice {...{ planId, schedules }} operation="try-etcd-restore" />}
      {platform && <BackupCard {...platform} />}
      <BackupList {...list}>
        {offered
          .filter((name) => takers.includes(name) || name === 'try-etcd-restore')
          .map((name) => (
            <OperationButton key={name} {...{ planId, name }} />
          ))}
      </BackupList>
      {rights.start && platform && <PlatformSchedule {...platform} />}
      {rights.start &&
        scheduledApart.map(({ of, schedule }) => (
          <BackupScheduleCard
            key={of}
            title={t(`${of}.scheduleTitle`)}
            text={t(`${of}.scheduleText`)}
            schedule={schedule && { ...schedule, folder: '', withKey: false }}
            save={({ schedule: next }) => actions.scheduleSnapshots({ planId, of, schedule: next })}
          />
        ))}
      {children}
      {schedules && <SchedulesCard {...{ planId, schedules, rights, actions }} operations={['try-etcd-restore']} />}
      <DangerZone {...{ planId, offered }} />
    </>
  );
}
