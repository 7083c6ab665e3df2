'use client';
import { type ReactNode, useMemo } from 'react';
import { ConnectionBar } from '@/components/run/connection-bar';
import { useNow } from '@/components/run/use-now';
import { PageHeader } from '@/components/ui/page-header';
import { openClusterFeed } from '@/lib/realtime/client';
import { useLive } from '@/lib/realtime/use-live';
import type { ClusterRights } from './cluster-actions';
import { ClusterAnnouncer } from './cluster-announcer';
import { ClusterFrame } from './cluster-frame';
import { ClusterHeader } from './cluster-header';
import type { InstalledCluster } from './installed-cluster';
import { LiveClusterContext } from './live-cluster';
import { versionsOf } from './maintenance/versions';
import { overallClusterStatus } from './overall';
import type { PlannedFaultTolerance } from './overview/survival';
import { TabNav } from './tab-nav';

type Props = {
  planId: string;
  name: string;
  /** Null until an install has created the cluster. */
  installed: InstalledCluster | null;
  survivals: PlannedFaultTolerance[];
  rights: ClusterRights;
  serverNow: number;
  /** Content of the active tab. */
  children: ReactNode;
};

/** Shared layout for cluster pages, with the header and tab bar. */
export function ClusterShell(props: Props) {
  const { planId, name, installed, children } = props;
  if (installed) return <LiveShell {...props} installed={installed} />;
  return (
    <ClusterFrame>
      <div className="top">
        <PageHeader title={name} />
        <TabNav planId={planId} />
      </div>
      <div className="body">{children}</div>
    </ClusterFrame>
  );
}

function LiveShell(props: Props & { installed: InstalledCluster }) {
  const { planId, name, installed, survivals, rights, serverNow, children } = props;
  const { view, connection } = useLive(openClusterFeed, planId, null);
  const now = useNow(serverNow, connection.kind === 'reconnecting');
  const live = useMemo(() => ({ view, now }), [view, now]);
  const overall = overallClusterStatus(view, survivals);
  return (
    <ClusterFrame>
      <ConnectionBar connection={connection} now={now} />
      <ClusterAnnouncer overall={overall} />
      <div className="top">
        <ClusterHeader
          {...{ planId, name, installed, overall, rights }}
          {...versionsOf(installed.plan, view)}
          certificatesEndAt={view?.certificates[0]?.endsAt ?? null}
        />
        <TabNav planId={planId} />
      </div>
      <LiveClusterContext value={live}>
        <div className="body">{children}</div>
      </LiveClusterContext>
    </ClusterFrame>
  );
}
