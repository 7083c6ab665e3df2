'use client';
import Button from '@mui/material/Button';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { useServerAction } from '@/components/settings/use-server-action';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Icon } from '@/components/ui/icons';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useNameList } from '@/components/ui/use-name-list';
import { addressOf, type Form } from '@/lib/operations/operation';
import { type OperationName, operations } from '@/lib/operations/registry';
import type { FactsByHost } from '@/lib/plan/facts';
import type { PlanHost } from '@/lib/plan/schema';
import type { ClusterActions } from '../cluster-actions';
import type { InstalledCluster } from '../installed-cluster';
import { isStale, useLiveCluster } from '../live-cluster';
import { DangerZone, isDestructiveOperation, OperationButton } from '../maintenance/operation-list';
import { type HostReplacementData, InstallButtons, ReplacementNotices } from '../notices/replacement-notice';
import { AddHostDialog } from './add-host-dialog';
import { DiskTable } from './disk-table';
import { nodeRows } from './node-rows';
import { NodeTable } from './node-table';
import { lostHosts, pendingHosts } from './replacements';

type Props = {
  planId: string;
  installed: InstalledCluster;
  facts: FactsByHost;
  offered: OperationName[];
  /** Data for adding or replacing hosts, or null if the user can't add hosts through an install. */
  replacing: HostReplacementData | null;
  startPreflight: ClusterActions['startPreflight'] | null;
};

/** These operations appear in a host's row or above the disk table, instead of above the host table. */
const placed: OperationName[] = ['confirm-host-off', 'enter-maintenance', 'end-maintenance', 'expand-volume'];

/** Lists hosts with their status and load, and provides actions to add, replace, restart and remove them. */
export function HostsTab({ planId, installed, facts, offered, replacing, startPreflight }: Props) {
  const t = useTranslations('cluster');
  const list = useNameList();
  const router = useRouter();
  const { view } = useLiveCluster();
  const { act, busy, failure } = useServerAction();
  const [adding, setAdding] = useState<{ replaces: PlanHost | null } | null>(null);
  const { plan } = installed;
  const pending = replacing ? pendingHosts(replacing.removed, plan, replacing.edited.plan) : [];
  const lost = view ? lostHosts(plan, view, installed.state === 'succeeded').map(({ host }) => host.name) : [];

  const actionsOf = (name: string) => {
    const host = plan.hosts.find((each) => each.name === name);
    if (!host) return null;
    const named = (action: string) => ({
      'aria-label': t(`hosts.${action}Named`, { host: name }),
      children: t(`hosts.${action}`),
    });
    const link = (action: string, operation: OperationName, form: Form) =>
      offered.includes(operation) && (
        <Button component={Link} href={addressOf(operations[operation], planId, form)} {...named(action)} />
      );
    // Remove a lost host first, to restore etcd's fault tolerance. A running host stays until its replacement has
    // joined.
    const gone = lost.includes(name);
    const unreachable = view?.nodes.some((node) => node.name === name && node.ready === 'unknown');
    // A node with a stopped kubelet appears to be down, but can still be restarted over SSH.
    const reachable = !gone || (unreachable && !view?.unreached.some(({ host }) => host === name));
    return (
      <>
        {unreachable && link('confirmOff', 'confirm-host-off', { host: name })}
        {reachable && link('restart', 'restart-hosts', { only: name })}
        {view?.maintenance?.includes(name)
          ? link('endMaintenance', 'end-maintenance', { host: name })
          : link('maintain', 'enter-maintenance', { host: name })}
        {gone
          ? link('replace', 'remove-host', { host: name, gone: 'yes' })
          : replacing && <Button onClick={() => setAdding({ replaces: host })} {...named('replace')} />}
        {link('remove', 'remove-host', { host: name })}
      </>
    );
  };

  return (
    <>
      {failure && <ErrorNotice title={failure} />}
      {replacing && <ReplacementNotices {...{ planId, installed }} {...replacing} />}
      {pending.length > 0 && (
        <Notice
          title={t('hosts.pending', { count: pending.length, hosts: list(pending.map(({ name }) => name)) })}
          acts={<InstallButtons planId={planId} />}
        >
          {t('hosts.pendingText')}
        </Notice>
      )}
      <NodeTable
        rows={nodeRows(plan, view?.nodes ?? [], view?.maintenance)}
        facts={facts}
        unreached={view?.unreached.map(({ host }) => host) ?? []}
        known={view !== null && view.api.at !== null}
        old={isStale(view)}
        actionsOf={actionsOf}
      >
        {startPreflight && (
          <Button
            loading={busy}
            onClick={() =>
              act(
                () => startPreflight({ planId }),
                () => router.push(`/plans/${planId}/preflight`),
              )
            }
          >
            {t('nodes.drift')}
          </Button>
        )}
        {offered
          .filter((name) => !isDestructiveOperation(name) && !placed.includes(name))
          .toReversed()
          .map((name) => (
            <OperationButton key={name} {...{ planId, name }} />
          ))}
        {replacing && (
          <Button variant="contained" onClick={() => setAdding({ replaces: null })}>
            <Icon name="plus" size={14} />
            {t('hosts.add')}
          </Button>
        )}
      </NodeTable>
      <DiskTable disks={view?.disks ?? []} room={view?.volumeRoom}>
        {offered.includes('expand-volume') && <OperationButton planId={planId} name="expand-volume" />}
      </DiskTable>
      <DangerZone {...{ planId, offered }} />
      {adding && replacing && (
        <AddHostDialog {...{ planId }} {...adding} edited={replacing.edited} onClose={() => setAdding(null)} />
      )}
    </>
  );
}
