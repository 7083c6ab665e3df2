import type { ReactNode } from 'react';
import { ClusterShell } from '@/components/cluster/cluster-shell';
import { requireUser } from '@/lib/auth/current-user';
import { canReadAdminKubeconfig } from '@/lib/kubeconfigs/restriction';
import { clusterPermissionsOf, loadCluster, type TabProps } from './load-cluster';

export default async function Layout({ params, children }: TabProps & { children: ReactNode }) {
  const user = await requireUser('run:read');
  const { planId } = await params;
  const { stored, installed, survivals } = await loadCluster(planId);
  return (
    <ClusterShell
      key={installed?.runId ?? ''}
      {...{ planId, installed, survivals }}
      name={stored.name}
      rights={{ ...clusterPermissionsOf(user), admin: await canReadAdminKubeconfig(user) }}
      serverNow={Date.now()}
    >
      {children}
    </ClusterShell>
  );
}
