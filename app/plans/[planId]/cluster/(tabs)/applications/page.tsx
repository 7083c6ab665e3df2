import { ApplicationsTab } from '@/components/applications/applications-tab';
import { listPage } from '@/components/applications/list-page';
import { NoCluster } from '@/components/cluster/no-cluster';
import { requireUser } from '@/lib/auth/current-user';
import { applicationsWithBackups } from '@/lib/operations/volumes/application-backups';
import { loadCluster, operationsForTab, type TabProps, titleOf } from '../load-cluster';

export const generateMetadata = () => titleOf('applications');

/** The page refreshes often, and must not query Rainbond's database each time. */
const maxAgeMs = 60_000;

export default async function Page({ params, searchParams }: TabProps & { searchParams: Promise<object> }) {
  const user = await requireUser('run:read');
  const { planId } = await params;
  const { installed, plan } = await loadCluster(planId);
  const applications = installed && (await applicationsWithBackups(planId, maxAgeMs));
  if (!applications) return <NoCluster planId={planId} />;
  const { components, ...status } = applications;
  return (
    <ApplicationsTab
      {...status}
      {...listPage(components, await searchParams)}
      planId={planId}
      total={components.length}
      hosts={[...new Set([...plan.hosts.map(({ name }) => name), ...components.flatMap(({ hosts }) => hosts)])]}
      mayRestore={operationsForTab('backups', plan, user).includes('restore-volume')}
    />
  );
}
