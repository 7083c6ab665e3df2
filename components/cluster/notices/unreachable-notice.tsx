'use client';
import { useTranslations } from 'next-intl';
import { ClockTime } from '@/components/ui/clock-time';
import { Notice } from '@/components/ui/notice';
import { useHostErrorText } from '@/components/ui/use-host-error-text';
import type { ClusterView } from '@/lib/cluster/view';
import { useProblemText } from '../overview/use-problem-text';

/**
 * Explains why the API or hosts are unreachable, and since when the data is stale. `except` lists hosts that are
 * already known to be down.
 */
export function UnreachableNotice({ view, except }: { view: ClusterView; except: string[] }) {
  const t = useTranslations('cluster.away');
  const hostError = useHostErrorText();
  const problemText = useProblemText();
  const { state, silentSince, at, problem } = view.api;
  const lines = view.unreached
    .filter(({ host }) => state === 'away' || !except.includes(host))
    .map(({ host, code, values }) => <li key={host}>{hostError(code, { host, ...values })}</li>);
  if (state !== 'away') {
    if (lines.length === 0) return null;
    return (
      <Notice tone="warn" title={t('hosts', { count: lines.length })}>
        <ul style={{ margin: 0, paddingLeft: 18 }}>{lines}</ul>
      </Notice>
    );
  }
  return (
    <Notice tone="warn" title={t.rich('title', { time: () => <ClockTime at={silentSince ?? 0} /> })}>
      {at === null ? t('never') : t.rich('old', { time: () => <ClockTime at={at} /> })}
      {lines.length > 0 ? <ul style={{ margin: 0, paddingLeft: 18 }}>{lines}</ul> : <div>{problemText(problem)}</div>}
    </Notice>
  );
}
