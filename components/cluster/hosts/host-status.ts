import type { ClusterView } from '@/lib/cluster/view';
import { isDedicatedEtcdHost } from '@/lib/plan/kubernetes/etcd-layout';
import type { PlanHost } from '@/lib/plan/schema';

/** Each status has a message under `cluster.nodes.<status>`. */
export type HostStatus =
  | 'asking'
  | 'unknown'
  | 'etcdOnly'
  | 'isReady'
  | 'cordoned'
  | 'pressure'
  | 'noSsh'
  | 'notReady'
  | 'lost'
  | 'absent';

/** Returns the host's most severe current status. Ignores cached node states while the API is unreachable. */
export function hostStatus(host: PlanHost, view: Pick<ClusterView, 'api' | 'nodes' | 'unreached'> | null): HostStatus {
  if (!view || view.api.state === 'connecting') return 'asking';
  const unreached = view.unreached.some((each) => each.host === host.name);
  if (view.api.state === 'away') return unreached ? 'noSsh' : 'unknown';
  const node = view.nodes.find(({ name }) => name === host.name);
  if (!node) return !isDedicatedEtcdHost(host) ? 'absent' : unreached ? 'noSsh' : 'etcdOnly';
  if (node.ready !== 'ready') return node.ready === 'not-ready' ? 'notReady' : 'lost';
  if (unreached) return 'noSsh';
  if (node.pressures.length > 0) return 'pressure';
  const runsPods = host.roles.some((role) => role !== 'control-plane' && role !== 'etcd');
  return runsPods && !node.schedulable ? 'cordoned' : 'isReady';
}
