import { HostsTab } from '@/components/cluster/hosts/hosts-tab';
import { NoCluster } from '@/components/cluster/no-cluster';
import { requireUser } from '@/lib/auth/current-user';
import { startPreflight } from '../../../preflight/actions';
import { clusterPermissionsOf, loadCluster, operationsForTab, type TabProps, titleOf } from '../load-cluster';
import { loadHostReplacementData } from '../replacing';

export const generateMetadata = () => titleOf('hosts');

export default async function Page({ params }: TabProps) {
  const user = await requireUser('run:read');
  const { planId } = await params;
  const { installed, plan, facts } = await loadCluster(planId);
  if (!installed) return <NoCluster planId={planId} />;
  return (
    <HostsTab
      {...{ planId, installed, facts }}
      offered={operationsForTab('hosts', plan, user)}
      replacing={await loadHostReplacementData(planId, user)}
      startPreflight={clusterPermissionsOf(user).check ? startPreflight : null}
    />
  );
}
