import { NoCluster } from '@/components/cluster/no-cluster';
import { UpdateNotice } from '@/components/cluster/notices/update-notice';
import { OverviewTab } from '@/components/cluster/overview/overview-tab';
import { requireUser } from '@/lib/auth/current-user';
import { allowed } from '@/lib/auth/permissions';
import { missingFixesFinding } from '@/lib/cluster/update-finding';
import { backUpEtcd } from '@/lib/operations/back-up-etcd/operation';
import { backUpPlatform } from '@/lib/operations/back-up-platform/operation';
import { backupOverview } from '@/lib/operations/back-up-platform/overview';
import { schedulesOf } from '@/lib/operations/schedules/schedules';
import { allSnapshotsOf } from '@/lib/operations/snapshots/snapshots-of';
import { isAccepted } from '@/lib/plan/accepting';
import { changesOf } from '@/lib/plan/changes/changes';
import { latestReport } from '@/lib/preflight/store';
import { lastGoodBackup } from '@/lib/recovery/last-good-backup';
import { listRuns } from '@/lib/runs/runs';
import { loadBackupAndTaskProblems } from '@/lib/watch/upkeep';
import { prepareUpdate } from '../../review/update-actions';
import { BackupNotices } from './backup-notices';
import { clusterPermissionsOf, loadCluster, type TabProps, titleOf } from './load-cluster';
import { pastEvents } from './past-events';
import { loadHostReplacementData } from './replacing';

export const generateMetadata = () => titleOf('overview');

export default async function Page({ params }: TabProps) {
  const user = await requireUser('run:read');
  const { planId } = await params;
  const { stored, installed, plan, facts, survivals } = await loadCluster(planId);
  if (!installed) return <NoCluster planId={planId} />;
  const rights = clusterPermissionsOf(user);
  const [runs, report, snapshots, schedules, replacing, backup, upkeep, overview] = await Promise.all([
    listRuns({ planId, limit: 5 }),
    latestReport(planId),
    allSnapshotsOf(installed),
    backUpEtcd.offered(installed) ? schedulesOf(planId) : null,
    loadHostReplacementData(planId, user),
    lastGoodBackup(planId),
    loadBackupAndTaskProblems(installed),
    backUpPlatform.offered(installed) ? backupOverview(planId) : null,
  ]);
  // These warnings already report the missing backup.
  const noticed = ['no-target', 'old', 'partial'].includes(overview?.warning?.kind ?? '');
  const update = missingFixesFinding(installed, stored.document);
  return (
    <OverviewTab
      {...{ planId, installed, facts, survivals, rights, schedules, replacing, upkeep }}
      // Ignore a newer revision that is identical to the installed plan, for example after an undo.
      revision={
        changesOf(plan, stored.document).length === 0
          ? (installed.restoredRevision ?? installed.revision)
          : stored.revision
      }
      backedUpAt={backup?.at ?? (snapshots.length > 0 && !noticed ? null : undefined)}
      past={pastEvents(runs, report)}
      notices={
        <>
          {update && !isAccepted(stored.document, update) && (
            <UpdateNotice
              planId={planId}
              finding={update}
              prepare={allowed(user, 'plan:write') ? prepareUpdate : null}
            />
          )}
          <BackupNotices {...{ planId, snapshots, overview }} mayStart={rights.start} elsewhere />
        </>
      }
    />
  );
}
