import { checkOf, type HostCheck } from '@/lib/hosts/check-host';
import { HostError } from '@/lib/hosts/error';
import { gatherFacts } from '@/lib/hosts/gather-facts';
import { KubernetesApiError } from '@/lib/kubernetes/api-error';
import { readCluster } from '@/lib/kubernetes/read-cluster';
import type { HostFacts } from '@/lib/plan/facts';
import type { ClusterReading } from '@/lib/plan/kubernetes/cluster-node';
import { findNodeForHost } from './node-of-facts';
import { type ClusterRoute, openCluster } from './open-cluster';

/**
 * The result of inspecting a cluster. `through`: the node used for the SSH tunnel, with its facts; null for a direct
 * connection. `api`: a code from lib/kubernetes/api-error.ts, or `not-a-node`. `host`: why the node was unreachable.
 */
export type ClusterInspection =
  | { state: 'read'; cluster: ClusterReading; through: { node: string; facts: HostFacts } | null }
  | { state: 'host'; check: Exclude<HostCheck, { state: 'ready' }> }
  | { state: 'api'; code: KubernetesApiError['code'] | 'not-a-node'; values: Record<string, string | number> };

/** Reads the version and nodes. Cluster and network errors are returned, not thrown. */
export async function inspectCluster(
  way: ClusterRoute,
  options: Parameters<typeof openCluster>[1] = {},
): Promise<ClusterInspection> {
  const { through } = way;
  try {
    const open = await openCluster(way, options);
    try {
      const [cluster, facts] = await Promise.all([
        readCluster(open.api),
        open.connection ? gatherFacts(open.connection, { now: Date.now }) : null,
      ]);
      if (!facts || !through) return { state: 'read', cluster, through: null };
      const node = findNodeForHost(cluster.nodes, through.address, facts);
      if (!node) {
        const names = cluster.nodes.map(({ name }) => name).join(', ');
        return { state: 'api', code: 'not-a-node', values: { found: facts.hostname, needed: names } };
      }
      return { state: 'read', cluster, through: { node: node.name, facts } };
    } finally {
      await open.close();
    }
  } catch (error) {
    if (error instanceof KubernetesApiError) return { state: 'api', code: error.code, values: error.values };
    if (!(error instanceof HostError) || !through) throw error;
    const check = checkOf(error, through);
    if (check.state === 'ready') throw error;
    return { state: 'host', check };
  }
}
