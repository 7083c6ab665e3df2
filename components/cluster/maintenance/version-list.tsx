'use client';
import { useTranslations } from 'next-intl';
import type { ReactNode } from 'react';
import { Mono } from '@/components/ui/mono';
import { useNameList } from '@/components/ui/use-name-list';
import type { Part } from '@/lib/cluster/versions/live-versions';
import { liveVersionsOf, runningParts } from '@/lib/cluster/versions/running-versions';
import { upgradeOrder } from '@/lib/cluster/versions/upgrade-order';
import type { OperationName } from '@/lib/operations/registry';
import type { InstalledCluster } from '../installed-cluster';
import { useLiveCluster } from '../live-cluster';
import { ActionRow } from './operation-list';

export const upgradeOperations: Record<Part, OperationName> = {
  kubernetes: 'upgrade-kubernetes',
  containerd: 'patch-components',
  runc: 'patch-components',
  flannel: 'patch-components',
  storage: 'upgrade-longhorn',
  rainbond: 'upgrade-rainbond',
};

type Props = { installed: InstalledCluster; button: (name: OperationName) => ReactNode };

/** The running versions with their upgrade buttons, and the newer versions in upgrade order. */
export function VersionList({ installed, button }: Props) {
  const t = useTranslations('cluster.maintenance.versions');
  const names = useNameList();
  const { view } = useLiveCluster();
  const parts = runningParts(installed, liveVersionsOf(view));
  const steps = upgradeOrder(installed.plan, parts);
  return (
    <>
      {[...new Set(parts.map(({ part }) => upgradeOperations[part]))].map((operation) => {
        const own = parts.filter(({ part }) => upgradeOperations[part] === operation);
        const lines = own.map(({ name, versions, live }) => (
          <span key={name} style={{ display: 'block' }}>
            {own.length > 1 && `${name} `}
            <Mono>{versions.join(', ')}</Mono> {!live && t(versions.length > 0 ? 'recorded' : 'unread')}
          </span>
        ));
        return (
          <ActionRow key={operation} title={own.length > 1 ? t('components') : own[0]?.name} text={lines}>
            {button(operation)}
          </ActionRow>
        );
      })}
      <ActionRow title={t(steps.length > 0 ? 'order' : 'current')} text={t('unlisted')} />
      {steps.length > 0 && (
        <ol
          aria-label={t('order')}
          style={{ margin: 0, padding: '0 12px 10px 32px', fontSize: 13, lineHeight: '22px' }}
        >
          {steps.map(({ name, version, how, untested }) => (
            <li key={`${name} ${version}`}>
              {name} <Mono>{version}</Mono> {how !== 'upgrade' && t(how)}
              {untested.length > 0 && t('untested', { names: names(untested) })}
            </li>
          ))}
        </ol>
      )}
    </>
  );
}
