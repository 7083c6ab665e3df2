'use client';
import { useTranslations } from 'next-intl';
import type { ReactNode } from 'react';
import { CardHead, SettingsCard } from '@/components/settings/settings-table';
import { ClockTime } from '@/components/ui/clock-time';
import type { OperationName } from '@/lib/operations/registry';
import type { Schedules } from '@/lib/operations/schedules/names';
import type { ClusterActions, ClusterRights } from '../cluster-actions';
import type { InstalledCluster } from '../installed-cluster';
import { useLiveCluster } from '../live-cluster';
import { ScheduleNotice } from '../notices/schedule-notice';
import { DrillsCard, type ListedDrill } from './drills-card';
import { DangerZone, isDestructiveOperation, OperationButton, OperationRow } from './operation-list';
import { SchedulesCard } from './schedules-card';
import { SupportBundleCard } from './support-bundle';
import { upgradeOperations, VersionList } from './version-list';

type Props = {
  planId: string;
  /** The installed cluster, or null if the install failed before creating it. */
  installed: InstalledCluster | null;
  rights: ClusterRights;
  offered: OperationName[];
  /** Operation schedules, or null if Slipway doesn't renew the cluster's certificates. */
  schedules: Schedules | null;
  drills: ListedDrill[];
  actions: Pick<ClusterActions, 'scheduleOperation'>;
  access?: ReactNode;
};

/** These operations appear in their own cards; the others are listed under Repair. */
const placed: OperationName[] = [...Object.values(upgradeOperations), 'renew-certificates', 'drill'];

export function MaintenanceTab({ planId, installed, rights, offered, schedules, drills, actions, access }: Props) {
  const button = (name: OperationName) => offered.includes(name) && <OperationButton {...{ planId, name }} />;
  const repairs = offered.filter((name) => !placed.includes(name) && !isDestructiveOperation(name));
  return (
    <>
      {schedules && <ScheduleNotice {...{ planId, schedules }} operation="renew-certificates" />}
      <div className="columns">
        {installed && (
          <div className="stack">
            <Card name="versions">
              <VersionList {...{ installed, button }} />
            </Card>
            <Certificates renew={button('renew-certificates')} />
            {schedules && (
              <SchedulesCard {...{ planId, schedules, rights, actions }} operations={['renew-certificates']} />
            )}
            {access}
          </div>
        )}
        <div className="stack">
          {(offered.includes('drill') || drills.length > 0) && <DrillsCard drills={drills} start={button('drill')} />}
          {rights.check && <SupportBundleCard planId={planId} />}
          {repairs.length > 0 && (
            <Card name="repair">
              {repairs.map((name) => (
                <OperationRow key={name} {...{ planId, name }} />
              ))}
            </Card>
          )}
        </div>
      </div>
      <DangerZone {...{ planId, offered }} />
    </>
  );
}

function Card({ name, act, children }: { name: string; act?: ReactNode; children: ReactNode }) {
  const t = useTranslations(`cluster.maintenance.${name}`);
  return (
    <SettingsCard aria-label={t('title')}>
      <CardHead title={t('title')} text={t('text')}>
        {act && <div style={{ marginLeft: 'auto', flex: 'none' }}>{act}</div>}
      </CardHead>
      {children}
    </SettingsCard>
  );
}

const dayMs = 24 * 3600_000;

function Certificates({ renew }: { renew: ReactNode }) {
  const t = useTranslations('cluster');
  const { view, now } = useLiveCluster();
  const certificates = view?.certificates ?? [];
  return (
    <Card name="certificates" act={renew}>
      <ul style={{ margin: 0, padding: '8px 12px', listStyle: 'none', borderTop: '1px solid var(--line)' }}>
        {certificates.length === 0 && <li>{t('maintenance.certificates.unread')}</li>}
        {certificates.map(({ kind, host, endsAt }) => (
          <li key={`${kind} ${host}`} style={{ fontSize: 12, lineHeight: '22px', color: 'var(--ink2)' }}>
            {t.rich(`certificates.${kind}`, {
              host: host || 'none',
              days: Math.max(0, Math.ceil((endsAt - now) / dayMs)),
              time: () => <ClockTime at={endsAt} day />,
            })}
          </li>
        ))}
      </ul>
    </Card>
  );
}
