import { BackupsTab } from '@/components/cluster/backups/backups-tab';
import { SnapshotCopiesCard } from '@/components/cluster/backups/copies-card';
import { NoCluster } from '@/components/cluster/no-cluster';
import { BackupList, type BackupListProps } from '@/components/recovery/backup-list';
import { requireUser } from '@/lib/auth/current-user';
import { allowed } from '@/lib/auth/permissions';
import { canReadAdminKubeconfig } from '@/lib/kubeconfigs/restriction';
import { backUpEtcd } from '@/lib/operations/back-up-etcd/operation';
import { backUpMysql } from '@/lib/operations/back-up-mysql/operation';
import { backupOverview } from '@/lib/operations/back-up-platform/overview';
import { restoreMysql } from '@/lib/operations/restore-mysql/operation';
import { schedulesOf } from '@/lib/operations/schedules/schedules';
import { backupList } from '@/lib/operations/snapshots/backup-list';
import { copiesOf } from '@/lib/operations/snapshots/copies/schedule';
import { allSnapshotsOf } from '@/lib/operations/snapshots/snapshots-of';
import { backupSettings } from '@/lib/recovery/settings';
import { listCredentials } from '@/lib/store/credentials';
import { createHostCredential } from '../../../actions';
import {
  checkBackupsNow,
  saveBackupTarget,
  scheduleBackupChecks,
  schedulePlatformBackups,
} from '../../../backups/actions';
import { deleteClusterBackup, refreshBackupList, retrieveFromBackup } from '../../../backups/list-actions';
import { scheduleOperation } from '../../../operations/actions';
import { removeSnapshot, scheduleSnapshots } from '../../../snapshots/actions';
import { copyNow, fetchSnapshot, saveCopies, tryCopies } from '../../../snapshots/copy-actions';
import { BackupNotices } from '../backup-notices';
import { clusterPermissionsOf, loadCluster, operationsForTab, type TabProps, titleOf } from '../load-cluster';
import { VolumeMethods } from '../volume-methods';

export const generateMetadata = () => titleOf('backups');

export default async function Page({ params }: TabProps) {
  const user = await requireUser('run:read');
  const { planId } = await params;
  const { installed, plan } = await loadCluster(planId);
  const rights = clusterPermissionsOf(user);
  const own = allowed(user, 'backup:write');
  const [settings, backups] = await Promise.all([backupSettings(planId), backupList(planId)]);
  const { target, rehearsal = false } = settings ?? {};
  const list: BackupListProps = {
    ...{ planId, backups, hasTarget: Boolean(target) },
    rights: { ...rights, remove: own && !rehearsal, admin: await canReadAdminKubeconfig(user) },
    restorable: installed
      ? (['etcd', 'mysql', 'volume'] as const).filter((of) =>
          (of === 'mysql' ? restoreMysql : backUpEtcd).offered(installed),
        )
      : [],
    actions: { removeSnapshot, fetchSnapshot, deleteClusterBackup, retrieveFromBackup, refreshBackupList },
  };
  // List backups without a cluster too: they survive a reset and are needed for a restore.
  if (!installed)
    return (
      <>
        <NoCluster planId={planId} />
        {(backups.length > 0 || target) && <BackupList {...list} />}
      </>
    );
  const ours = backUpEtcd.offered(installed);
  const kept = ours || backUpMysql.offered(installed);
  const [overview, snapshots, schedules, copies, credentials] = await Promise.all([
    ours ? backupOverview(planId) : null,
    allSnapshotsOf(installed),
    ours ? schedulesOf(planId) : null,
    kept ? copiesOf(planId) : null,
    kept && allowed(user, 'credential:read') ? listCredentials() : [],
  ]);
  const createCredential = allowed(user, 'credential:write') ? createHostCredential : null;
  return (
    <BackupsTab
      {...{ list, schedules }}
      offered={operationsForTab('backups', plan, user)}
      notices={<BackupNotices {...{ planId, snapshots, overview }} mayStart={rights.start} />}
      scheduledApart={snapshots.filter(({ schedule }) => !overview || schedule)}
      platform={
        overview && !rehearsal
          ? {
              ...{ planId, overview, credentials, createCredential },
              rights: { start: rights.start, own },
              actions: { saveBackupTarget, schedulePlatformBackups, scheduleBackupChecks, checkBackupsNow },
            }
          : null
      }
      actions={{ scheduleSnapshots, scheduleOperation }}
    >
      {overview?.target && !rehearsal && <VolumeMethods show="card" planId={planId} mayStart={rights.start} />}
      {/* The platform backup target supersedes snapshot copies. Existing copy settings continue to work. */}
      {copies && (!overview || copies.place || copies.trouble) && (
        <SnapshotCopiesCard
          {...{ planId, copies, credentials, createCredential }}
          count={backups.flatMap((each) => each.snapshots).filter(({ places }) => places.includes('server')).length}
          mayChange={rights.start}
          actions={{ saveCopies, tryCopies, copyNow }}
        />
      )}
    </BackupsTab>
  );
}
