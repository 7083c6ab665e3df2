'use client';
import { useTranslations } from 'next-intl';
import { useStableValue } from '@/components/plan-editor/use-stable-value';
import { Topology } from '@/components/topology/topology';
import Link from '@/components/ui/link';
import type { FactsByHost } from '@/lib/plan/facts';
import type { Plan } from '@/lib/plan/schema';
import { CardHead } from '../cluster-frame';
import { useLiveCluster } from '../live-cluster';
import { liveStates } from '../live-states';

/** The installed plan's diagram, with the live state of each host, entry point and service. */
export function LiveTopology({ planId, plan, facts }: { planId: string; plan: Plan; facts: FactsByHost }) {
  const t = useTranslations('cluster');
  const { view } = useLiveCluster();
  const { states, notes } = useStableValue(
    liveStates(plan, view, {
      host: (status) => t(`nodes.${status}`),
      detail: (now) =>
        !now || now.state === 'unknown' ? t('state.unknown') : t(`detail.${now.detail.key}`, now.detail.values),
      holder: (hosts) => t('overview.heldBy', { hosts: hosts.join(', ') }),
    }),
  );
  return (
    <div className="card topology">
      <CardHead>
        <h2>{t('overview.topology')}</h2>
        <span className="grow" />
        <Link href={`/plans/${planId}/what-if`}>{t('overview.whatIf')}</Link>
      </CardHead>
      <div className="stage">
        <Topology {...{ plan, facts, states }} activity={notes} />
      </div>
    </div>
  );
}
