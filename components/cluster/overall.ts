import type { ClusterView } from '@/lib/cluster/view';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import type { PlannedFaultTolerance } from './overview/survival';

/** The overall cluster status; the most severe state wins. Messages: `cluster.header.overall.<key>`. */
export type OverallClusterStatus = {
  key: 'asking' | 'away' | 'down' | 'degraded' | 'unknown' | 'noSpare' | 'up';
  up: number;
  of: number;
  /** The affected capabilities. */
  capabilities: CapabilityId[];
};

/** Current health takes priority over fault tolerance: returns `noSpare` only when every capability is up. */
export function overallClusterStatus(
  view: ClusterView | null | undefined,
  survivals: PlannedFaultTolerance[],
): OverallClusterStatus {
  if (!view || view.api.state === 'connecting') return { key: 'asking', up: 0, of: survivals.length, capabilities: [] };
  const { capabilities } = view;
  const of = capabilities.length;
  const those = (state: string) => capabilities.filter((each) => each.state === state).map(({ id }) => id);
  const up = those('up').length;
  const line = (key: OverallClusterStatus['key'], about: CapabilityId[]): OverallClusterStatus => ({
    key,
    up,
    of,
    capabilities: about,
  });
  if (those('down').length > 0) return line('down', those('down'));
  if (view.api.state === 'away') return line('away', []);
  if (those('degraded').length > 0) return line('degraded', those('degraded'));
  if (those('unknown').length > 0) return line('unknown', those('unknown'));
  const alone = survivals.filter(({ kind }) => kind === 'stops').map(({ id }) => id);
  return alone.length > 0 ? line('noSpare', alone) : line('up', []);
}
