'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { ClockTime } from '@/components/ui/clock-time';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { certificateCriticalDays, certificateWarningDays } from '@/lib/cluster/health/certificate-days';
import type { CertificateExpiry } from '@/lib/cluster/readings';
import { addressOf } from '@/lib/operations/operation';
import { renewCertificates } from '@/lib/operations/renew-certificates/operation';

const dayMs = 24 * 3600 * 1000;

type CertificateNoticeProps = {
  planId: string;
  certificates: CertificateExpiry[];
  /** True for an existing cluster, where certificate renewal depends on the distribution. */
  existing: boolean;
  now: number;
  /** How many days before expiry the warning appears. */
  warnDays?: number;
};

/** Names the certificates that expire soon, and how to renew them. */
export function CertificateNotice({
  planId,
  certificates,
  existing,
  now,
  warnDays = certificateWarningDays,
}: CertificateNoticeProps) {
  const t = useTranslations('cluster.certificates');
  const soon = certificates.filter(({ endsAt }) => endsAt - now <= warnDays * dayMs);
  if (soon.length === 0) return null;
  const days = Math.ceil((Math.min(...soon.map(({ endsAt }) => endsAt)) - now) / dayMs);
  const when = days <= 0 ? 'ended' : days <= certificateCriticalDays ? 'urgent' : 'soon';
  return (
    <Notice
      tone={when === 'soon' ? 'warn' : 'bad'}
      title={t('title', { when, days })}
      acts={
        existing ? (
          <Button component={Link} href={`/plans/${planId}/review`}>
            {t('act')}
          </Button>
        ) : (
          <Button variant="contained" component={Link} href={addressOf(renewCertificates, planId)}>
            {t('renew')}
          </Button>
        )
      }
    >
      <ul style={{ margin: '2px 0 6px', paddingLeft: 18 }}>
        {soon.map(({ kind, host, endsAt }) => (
          <li key={`${kind} ${host}`}>
            {t.rich(kind, {
              host: host || 'none',
              days: Math.max(0, Math.ceil((endsAt - now) / dayMs)),
              time: () => <ClockTime at={endsAt} day />,
            })}
          </li>
        ))}
      </ul>
      <p style={{ margin: '0 0 6px' }}>{t('means')}</p>
      {existing && t('existing')}
    </Notice>
  );
}
