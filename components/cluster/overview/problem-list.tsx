'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import type { ReactNode } from 'react';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { certificateCriticalDays, certificateWarningDays } from '@/lib/cluster/health/certificate-days';
import { describeNextFailure, describeProblem } from '@/lib/cluster/health/describe';
import type { Health } from '@/lib/cluster/health/health';
import type { Problem } from '@/lib/cluster/health/problem';
import type { CapabilityStatus } from '@/lib/cluster/view';
import { type Schedules, scheduledOperations, scheduledRunFailed } from '@/lib/operations/schedules/names';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import type { ClusterRights } from '../cluster-actions';
import { hostsWithReplacementGuide } from '../hosts/replacements';
import type { InstalledCluster } from '../installed-cluster';
import { useLiveCluster } from '../live-cluster';
import { AffectedApplications, ApplicationsAtRisk } from '../notices/application-notices';
import { CertificateNotice } from '../notices/certificate-notice';
import { EtcdSpaceNotice } from '../notices/etcd-space-notice';
import { InstallNotices } from '../notices/install-notices';
import { MysqlNotice } from '../notices/mysql-notice';
import { type HostReplacementData, ReplacementNotices } from '../notices/replacement-notice';
import { ScheduleNotice } from '../notices/schedule-notice';
import { UnreachableNotice } from '../notices/unreachable-notice';
import { clusterTabUrl } from '../tabs';
import { useHealth } from '../use-health';
import { CauseList } from './cause-list';

export type ProblemListProps = {
  planId: string;
  installed: InstalledCluster;
  /** The latest plan revision if it differs from the cluster, otherwise the installed revision. */
  revision: number;
  rights: ClusterRights;
  /** Operation schedules, or null if Slipway doesn't renew the cluster's certificates. */
  schedules: Schedules | null;
  replacing: HostReplacementData | null;
  /** Maintenance problems derived from Slipway's stored data. */
  upkeep?: Problem[];
  /** Notices about backup problems. */
  notices?: ReactNode;
};

/** Hides the "healthy" message with CSS, because some notices are server-rendered and can't be counted here. */
const List = styled('section')({ '&:has([data-tone="bad"], [data-tone="warn"]) > .all-clear': { display: 'none' } });

/** Problem kinds with a dedicated notice, which has more detail than the health model's summary. */
const detailed: Problem['kind'][] = [
  'unreachable',
  'ssh',
  'certificates',
  'etcd-space',
  'capability-degraded',
  'backup',
  'backup-partial',
  'backup-method',
  'backup-no-target',
  'schedule',
];

/** Lists each problem with its cause and repair action, most severe first. */
export function ProblemList(props: ProblemListProps) {
  const { planId, installed, revision, rights, schedules, replacing, upkeep, notices } = props;
  const t = useTranslations('cluster.overview');
  const { view, now } = useLiveCluster();
  const { plan } = installed;
  const health = useHealth(planId, plan, upkeep);
  const guided =
    view && replacing
      ? hostsWithReplacementGuide(plan, view, installed.state === 'succeeded').map(({ host }) => host.name)
      : [];
  const plain = (health?.problems ?? []).filter(
    ({ kind, values, capability }) =>
      !detailed.includes(kind) &&
      capability?.detail.key !== 'mysqlNoMajority' &&
      !(kind === 'run-failed' && values.number === installed.number) &&
      !(kind === 'host-down' && values.reason === 'silent' && !values.stuck && guided.includes(String(values.host))),
  );
  const those = (severity: Problem['severity']) =>
    plain
      .filter((problem) => problem.severity === severity)
      .map((problem) => <ProblemNotice key={problem.id} {...{ planId, problem, rights }} />);
  const renewed = schedules?.['renew-certificates'];
  return (
    <List className="stack" aria-label={t('problems')}>
      {view && <MysqlNotice {...{ planId, plan, view }} mayStart={rights.start} />}
      {those('critical')}
      {health && <AffectedApplications {...{ planId, health }} />}
      {view && <UnreachableNotice view={view} except={health?.hostsDown ?? []} />}
      {replacing && <ReplacementNotices {...{ planId, installed }} {...replacing} />}
      {health && <Redundancy health={health} capabilities={view?.capabilities ?? []} />}
      <EtcdSpaceNotice {...{ planId, plan }} space={view?.etcdSpace ?? null} />
      <CertificateNotice
        {...{ planId, now }}
        certificates={view?.certificates ?? []}
        existing={!isKubeadmCluster(plan)}
        warnDays={renewed?.schedule && !scheduledRunFailed(renewed) ? certificateCriticalDays : certificateWarningDays}
      />
      {view?.api.state !== 'away' && <CauseList causes={view?.rainbond?.causes ?? []} />}
      {those('warning')}
      {schedules &&
        scheduledOperations.map((operation) => (
          <ScheduleNotice key={operation} {...{ planId, operation, schedules }} />
        ))}
      {notices}
      <div className="all-clear">
        {health?.whole ? (
          <Notice glyph="passed" title={t('noProblems')}>
            <NextFailure health={health} />
          </Notice>
        ) : (
          <Notice glyph="running" title={t('reading')} />
        )}
      </div>
      <InstallNotices {...{ planId, installed, revision }} />
    </List>
  );
}

function ProblemNotice({ planId, problem, rights }: { planId: string; problem: Problem; rights: ClusterRights }) {
  const t = useTranslations();
  const { title, cause, action } = describeProblem(t, problem);
  const critical = problem.severity === 'critical';
  const { name } = problem.action;
  // Without a repair operation, the alert links to this page. Link to a tab with more detail instead.
  const closerLook = problem.capability
    ? rights.check && { label: t('run.header.support'), href: clusterTabUrl(planId, 'maintenance') }
    : problem.topic === 'backups'
      ? { label: t('cluster.overview.showBackups'), href: clusterTabUrl(planId, 'backups') }
      : { label: t('cluster.overview.showHosts'), href: clusterTabUrl(planId, 'hosts') };
  const next = name === 'cluster' ? closerLook : (rights.start || name === 'run' || name === 'keep-claim') && action;
  return (
    <Notice
      tone={critical ? 'bad' : 'warn'}
      title={title}
      acts={
        next && (
          <Button variant={critical && next === action ? 'contained' : undefined} component={Link} href={next.href}>
            {next.label}
          </Button>
        )
      }
    >
      {cause}
    </Notice>
  );
}

/**
 * Shows all degraded capabilities in one notice, because a single host failure degrades several. Includes the impact of
 * another failure.
 */
function Redundancy({ health, capabilities }: { health: Health; capabilities: CapabilityStatus[] }) {
  const t = useTranslations();
  // Use the capability states, as the header and status tiles do. The problem list omits those too minor for an alert.
  const degraded = capabilities.filter(({ state }) => state === 'degraded');
  if (degraded.length === 0) return null;
  return (
    <Notice tone="warn" glyph="degraded" title={t('cluster.overview.degraded', { count: degraded.length })}>
      <ul style={{ margin: '0 0 4px', paddingLeft: 18 }}>
        {degraded.map(({ id, detail }) => (
          <li key={id}>
            {t('cluster.overview.degradedLine', {
              name: t(`availability.capabilities.${id}`),
              detail: t(`cluster.detail.${detail.key}`, detail.values),
            })}
          </li>
        ))}
      </ul>
      <div style={{ color: 'var(--ink)', fontWeight: 500 }}>
        <NextFailure health={health} />
      </div>
    </Notice>
  );
}

function NextFailure({ health }: { health: Health }) {
  const t = useTranslations();
  return (
    <>
      {describeNextFailure(t, health.next).map((sentence) => (
        <div key={sentence}>{sentence}</div>
      ))}
      {health.applications && <ApplicationsAtRisk summary={health.applications} />}
    </>
  );
}
