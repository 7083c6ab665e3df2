import type { V1Pod } from '@kubernetes/client-node';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { distributionOf, networkOf, traitsOf } from '@/lib/modules/of-plan';
import { sortedVersions } from '@/lib/plan/releases/version';
import type { Plan } from '@/lib/plan/schema';
import { queryEachHost } from '../ask-each';
import type { ControlPlaneRoute } from '../control-plane-route';
import { releasesOfImage } from '../running-release';
import type { LiveVersions } from './live-versions';

/** Asks containerd's server, because its binary may be newer than the running process. */
const script = `/usr/local/bin/ctr version | sed -n '/^Server/,$s/ *Version:/containerd/p'
/usr/local/sbin/runc --version`;
const deadlineMs = 15_000;

/** Reads the versions of the container runtime, the pod network and the storage. Skips unreachable hosts. */
export async function fetchComponentVersions(
  route: Pick<ControlPlaneRoute, 'on'>,
  api: Pick<ApiClient, 'list'>,
  plan: Plan,
  signal: AbortSignal,
): Promise<LiveVersions> {
  const { made } = distributionOf(plan);
  const network = made ? networkOf(plan) : undefined;
  const managers = traitsOf('storage', plan.storage.kind).stateInEtcd;
  const ofPods = async (namespace: string, app: string) => {
    const pods = await api.list<V1Pod>(`/api/v1/namespaces/${namespace}/pods`, {
      deadlineMs,
      signal,
      query: { labelSelector: `app=${app}` },
    });
    return releasesOfImage(
      pods.flatMap(({ spec }) => spec?.containers.flatMap(({ image }) => image ?? []) ?? []),
      app,
    );
  };
  const [lines, flannel, storage] = await Promise.all([
    queryEachHost(made ? plan.hosts.map(({ name }) => name) : [], signal, async (host) =>
      (await route.on(host, (connection) => connection.must(script, { deadlineMs, signal }))).split('\n'),
    ),
    network ? ofPods(network.namespace, network.component) : [],
    managers ? ofPods(managers.namespace, managers.daemonSet) : [],
  ]);
  const ofHosts = (name: string) =>
    sortedVersions(lines.flatMap((line) => (line.startsWith(name) && /\d+\.\d+\.\d+/.exec(line)?.[0]) || []));
  return { containerd: ofHosts('containerd'), runc: ofHosts('runc'), flannel, storage };
}
