'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { KubeconfigButton } from '@/components/run/kubeconfig-button';
import { useRunLabels } from '@/components/run/run-words';
import { ShowLogin } from '@/components/run/show-login';
import { ClockTime } from '@/components/ui/clock-time';
import { Glyph } from '@/components/ui/glyph';
import { Icon } from '@/components/ui/icons';
import Link from '@/components/ui/link';
import { Mono } from '@/components/ui/mono';
import { Tag } from '@/components/ui/tag';
import { useNameList } from '@/components/ui/use-name-list';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { setsUpConsole } from '@/lib/plan/rainbond/console-setup';
import type { ClusterRights } from './cluster-actions';
import type { InstalledCluster } from './installed-cluster';
import type { OverallClusterStatus } from './overall';
import { overallStatusStyles } from './state-looks';

const Head = styled('header')({
  display: 'flex',
  alignItems: 'center',
  gap: 8,
  flex: 'none',
  '& h1': { fontSize: 20, lineHeight: '28px', fontWeight: 600, letterSpacing: '-0.015em', margin: 0 },
  '& .name': { display: 'flex', alignItems: 'center', flexWrap: 'wrap', gap: '2px 8px' },
  '& .under': { fontSize: 12, lineHeight: '18px', color: 'var(--ink2)', marginTop: 2 },
  // Inline links must be recognizable without colour.
  '& .under a': { textDecoration: 'underline' },
  '& .under time': { whiteSpace: 'nowrap' },
  // Prevent a line break inside this element.
  '& .under .keep': { display: 'inline-block' },
  '& .grow': { flex: 1 },
  '& .MuiButton-root': { flex: 'none' },
  '& .console': {
    display: 'flex',
    alignItems: 'center',
    gap: 7,
    height: 32,
    padding: '0 10px',
    border: '1px solid var(--line)',
    borderRadius: 6,
    whiteSpace: 'nowrap',
    '& > span:first-of-type': { fontSize: 'var(--smallest)', color: 'var(--ink3)' },
    '& a': { display: 'inline-flex', alignItems: 'center', gap: 7, color: 'var(--acc)' },
  },
  '@media (max-width: 1360px)': { '& .MuiButton-root': { padding: '0 9px' } },
});

type HeaderProps = {
  planId: string;
  name: string;
  installed: InstalledCluster;
  overall: OverallClusterStatus;
  kubernetes: string;
  rainbond: string | null;
  rights: ClusterRights;
  /** Earliest certificate expiry in milliseconds since the epoch; null until it has been read. */
  certificatesEndAt: number | null;
};

/** Shows the cluster's name, overall status and access links. */
export function ClusterHeader(props: HeaderProps) {
  const { planId, name, installed, overall, kubernetes, rainbond, rights, certificatesEndAt } = props;
  const t = useTranslations('cluster.header');
  const { duration } = useRunLabels();
  const { glyph, tone } = overallStatusStyles[overall.key];
  const names = useCapabilityNames();
  const { plan, startedAt, finishedAt, state, number, consoleUrl } = installed;
  const endedAt = state === 'succeeded' ? finishedAt : null;
  return (
    <Head>
      <div style={{ minWidth: 0 }}>
        <div className="name">
          <h1>{name}</h1>
          <Tag data-tone={tone}>
            <Glyph of={glyph} size={12} />
            {t(`overall.${overall.key}`, { up: overall.up, of: overall.of, names: names(overall.capabilities) })}
          </Tag>
        </div>
        <div className="under">
          {t.rich(endedAt === null ? 'factsUnfinished' : 'facts', {
            kubernetes,
            rainbond: rainbond ?? '',
            with: rainbond ? 'yes' : 'no',
            hosts: plan.hosts.length,
            number,
            took: duration((endedAt ?? startedAt) - startedAt),
            time: () => <ClockTime at={endedAt ?? startedAt} day />,
            run: (text) => <Link href={`/plans/${planId}/runs/${number}`}>{text}</Link>,
            keep: (text) => <span className="keep">{text}</span>,
          })}
          {certificatesEndAt !== null && (
            <>
              {' · '}
              <span className="keep">
                {t.rich('certificates', { time: () => <ClockTime at={certificatesEndAt} day /> })}
              </span>
            </>
          )}
        </div>
      </div>
      <span className="grow" />
      {consoleUrl && (
        <span className="console">
          <span>{t('console')}</span>
          <a href={consoleUrl} target="_blank" rel="noopener noreferrer">
            <Mono>{consoleUrl}</Mono>
            <Icon name="external" size={12} />
          </a>
        </span>
      )}
      {rights.kubeconfig && setsUpConsole(plan) && <ShowLogin planId={planId} />}
      {rights.kubeconfig && <KubeconfigButton planId={planId} runId={installed.runId} label={t('kubeconfig')} />}
      {rights.kubeconfig && rights.admin && rainbond && (
        <Button href={`/api/plans/${planId}/region-config`} download>
          <Icon name="download" size={14} />
          {t('regionConfig')}
        </Button>
      )}
    </Head>
  );
}

/** Names up to two capabilities and otherwise gives a count, because the capability strip lists them all. */
function useCapabilityNames() {
  const words = useTranslations('availability');
  const t = useTranslations('cluster.header');
  const list = useNameList();
  return (ids: CapabilityId[]) =>
    ids.length > 2 ? t('some', { count: ids.length }) : list(ids.map((id) => words(`short.${id}`)));
}
