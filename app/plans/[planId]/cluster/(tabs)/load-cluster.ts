import type { Metadata } from 'next';
import { getTranslations } from 'next-intl/server';
import { cache } from 'react';
import type { ClusterRights } from '@/components/cluster/cluster-actions';
import type { InstalledCluster } from '@/components/cluster/installed-cluster';
import { plannedFaultTolerances } from '@/components/cluster/overview/survival';
import { type ClusterTab, tabOf } from '@/components/cluster/tabs';
import { allowed } from '@/lib/auth/permissions';
import { consoleAddress } from '@/lib/cluster/entry-ports';
import { type Installed, loadInstalledState } from '@/lib/cluster/installed';
import { type OperationName, operationNames, operations } from '@/lib/operations/registry';
import type { Plan } from '@/lib/plan/schema';
import { factsOf } from '@/lib/store/facts';
import { planOr404 } from '../../plan-or-404';

export type TabProps = { params: Promise<{ planId: string }> };
type User = Parameters<typeof allowed>[0];

/** Loads the data shared by the layout and the active tab, once per request. `plan` is the installed plan, if any. */
export const loadCluster = cache(async (planId: string) => {
  const [stored, found] = await Promise.all([planOr404(planId), loadInstalledState(planId)]);
  const plan = found?.plan ?? stored.document;
  const installed: (Installed & InstalledCluster) | null = found && { ...found, consoleUrl: consoleAddress(plan) };
  const facts = await factsOf(plan.hosts);
  return { stored, installed, plan, facts, survivals: installed ? plannedFaultTolerances(plan, facts) : [] };
});

export const clusterPermissionsOf = (user: User): ClusterRights => ({
  kubeconfig: allowed(user, 'kubeconfig:read'),
  check: allowed(user, 'host:connect'),
  start: allowed(user, 'run:start'),
});

/** The operations of a tab that apply to this cluster and that the user may start. */
export const operationsForTab = (tab: ClusterTab, plan: Plan, user: User): OperationName[] =>
  operationNames.filter((name) => {
    const operation = operations[name];
    return tabOf(operation) === tab && operation.offered?.({ plan }) && allowed(user, operation.permission);
  });

export async function titleOf(tab: ClusterTab): Promise<Metadata> {
  const t = await getTranslations('cluster');
  return { title: tab === 'overview' ? t('title') : `${t(`tabs.${tab}`)} · ${t('title')}` };
}
