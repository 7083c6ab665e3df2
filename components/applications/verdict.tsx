'use client';
import { useTranslations } from 'next-intl';
import type { ReactNode } from 'react';
import { State, type StateName } from '@/components/ui/state';
import type { ComponentState, HostLoss, Outcome } from '@/lib/cluster/applications/component';

export const stateGlyphs: Record<ComponentState, StateName> = {
  down: 'failed',
  degraded: 'degraded',
  running: 'passed',
  off: 'not-run',
};
export const outcomeGlyphs: Record<Outcome, StateName> = {
  'loses-data': 'lost',
  'needs-person': 'warning',
  returns: 'degraded',
  'keeps-running': 'passed',
};

const mostNames = 4;
export const shortList = (names: string[]): string =>
  names.slice(0, mostNames).join(', ') + (names.length > mostNames ? ` +${names.length - mostNames}` : '');

const mostLosses = 4;

type Props<Loss> = {
  outcome: Outcome | null;
  losses: Loss[];
  /** Renders the explanation below a loss. */
  children?: (loss: Loss) => ReactNode;
};

/** The effects of host failures on an application or a component, worst first. */
export function Verdict<Loss extends Omit<HostLoss, 'reasons'>>({ outcome, losses, children }: Props<Loss>) {
  const t = useTranslations('applications');
  if (!outcome) return <span className="minor">{t('notRunning')}</span>;
  if (losses.length === 0) return <State of={outcomeGlyphs[outcome]} label={t(`outcomes.${outcome}`)} />;
  const labelOf = ({ outcome: own, seconds }: Loss) =>
    seconds ? t(own === 'returns' ? 'backIn' : 'pause', { seconds }) : t(`outcomes.${own}`);
  const omitted = losses.slice(mostLosses).flatMap(({ hosts }) => hosts);
  return (
    <>
      {losses.slice(0, mostLosses).map((loss) => (
        <div key={loss.hosts[0]} className="entry">
          <div className="line">
            <State of={outcomeGlyphs[loss.outcome]} label={labelOf(loss)} />
            <span className="minor">{t('ifLost', { count: loss.hosts.length, hosts: shortList(loss.hosts) })}</span>
          </div>
          {children?.(loss)}
        </div>
      ))}
      {omitted.length > 0 && <div className="entry minor">{t('moreHosts', { count: omitted.length })}</div>}
    </>
  );
}
