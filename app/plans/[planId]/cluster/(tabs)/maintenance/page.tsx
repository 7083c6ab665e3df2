import { MaintenanceTab } from '@/components/cluster/maintenance/maintenance-tab';
import { AccessCard } from '@/components/cluster/overview/access-card';
import { requireUser } from '@/lib/auth/current-user';
import { allowed } from '@/lib/auth/permissions';
import { rainbondLogin } from '@/lib/cluster/rainbond-login';
import { canReadAdminKubeconfig } from '@/lib/kubeconfigs/restriction';
import { listDrills } from '@/lib/operations/drill/drills';
import { renewCertificates } from '@/lib/operations/renew-certificates/operation';
import { schedulesOf } from '@/lib/operations/schedules/schedules';
import { listRuns } from '@/lib/runs/runs';
import { scheduleOperation } from '../../../operations/actions';
import { recordRainbondPassword } from '../../access-actions';
import { clusterPermissionsOf, loadCluster, operationsForTab, type TabProps, titleOf } from '../load-cluster';

export const generateMetadata = () => titleOf('maintenance');

export default async function Page({ params }: TabProps) {
  const user = await requireUser('run:read');
  const { planId } = await params;
  const { installed, plan } = await loadCluster(planId);
  const [runs, schedules, drills] = await Promise.all([
    listRuns({ planId, limit: 1 }),
    installed && renewCertificates.offered(installed) ? schedulesOf(planId) : null,
    listDrills(planId, 5),
  ]);
  const admin = allowed(user, 'kubeconfig:read') && (await canReadAdminKubeconfig(user));
  const record = allowed(user, 'people:write') && (await rainbondLogin(planId)) ? recordRainbondPassword : null;
  return (
    <MaintenanceTab
      {...{ planId, installed, schedules }}
      drills={drills.map(({ number, startedAt, hosts, result, href }) => ({ number, startedAt, hosts, result, href }))}
      rights={clusterPermissionsOf(user)}
      // Offer a reset even without a cluster, because an install that failed early has already modified the hosts.
      offered={operationsForTab('maintenance', plan, user).filter(
        (name) => installed !== null || (name === 'reset' && runs.length > 0),
      )}
      access={installed && admin && <AccessCard {...{ planId, record }} runId={installed.runId} />}
      actions={{ scheduleOperation }}
    />
  );
}
