'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { type ApplicationSummary, fullName, outcomes } from '@/lib/cluster/applications/component';
import type { Health } from '@/lib/cluster/health/health';
import { clusterTabUrl } from '../tabs';

const mostListed = 8;
const listStyle = { margin: 0, paddingLeft: 18, fontWeight: 400 };

/** Lists the application components that are currently down or degraded. */
export function AffectedApplications({ planId, health }: { planId: string; health: Health }) {
  const t = useTranslations();
  const { applications, hostsDown, whole } = health;
  if (!applications?.total) return null;
  const listed = applications.affected.slice(0, mostListed);
  const others = applications.total - listed.length;
  return (
    <Notice
      // Use a neutral tone if the platform is healthy, so that an application crash doesn't suggest a platform fault.
      tone={whole ? undefined : applications.states.down > 0 ? 'bad' : 'warn'}
      glyph={applications.states.down > 0 ? 'failed' : 'degraded'}
      title={t('cluster.overview.affected', { count: applications.total })}
      acts={
        <Button component={Link} href={clusterTabUrl(planId, 'applications')}>
          {t('health.actions.show-applications')}
        </Button>
      }
    >
      <ul style={listStyle}>
        {listed.map((each) => {
          const lost = each.hosts.filter((host) => hostsDown.includes(host));
          const values = {
            name: fullName(each),
            state: each.state,
            lost: lost.length,
            hosts: lost.join(t('ui.separator')),
            cause: each.blockedBy?.name ?? '',
          };
          return (
            <li key={each.id}>
              {t(each.blockedBy ? 'cluster.overview.blockedLine' : 'cluster.overview.affectedLine', values)}
            </li>
          );
        })}
        {others > 0 && <li>{t('cluster.overview.others', { count: others })}</li>}
      </ul>
    </Notice>
  );
}

/** Summarizes the application components that another host failure could stop, grouped by outcome. */
export function ApplicationsAtRisk({ summary }: { summary: ApplicationSummary }) {
  const t = useTranslations();
  const lines = outcomes.flatMap((outcome) => {
    const names = summary.atRisk.filter((each) => each.outcome === outcome).map(fullName);
    const values = {
      outcome: t(`applications.outcomes.${outcome}`),
      named: names.length,
      names: names.join(t('ui.separator')),
      others: summary.outcomes[outcome] - names.length,
    };
    return outcome !== 'keeps-running' && summary.outcomes[outcome] > 0 ? (
      <li key={outcome}>{t('cluster.overview.atRiskLine', values)}</li>
    ) : (
      []
    );
  });
  if (lines.length === 0) return null;
  return (
    <div>
      {t('cluster.overview.atRisk')}
      <ul style={listStyle}>{lines}</ul>
    </div>
  );
}
